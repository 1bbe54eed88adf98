package io.troupe.demo.propose;

import io.troupe.actors.Codec;
import io.troupe.actors.Decision;
import io.troupe.actors.Synod;
import io.troupe.actors.SynodSpec;
import io.troupe.actors.Troupe;
import io.troupe.cli.console.Table;
import io.troupe.demo.recording.RecordedEvent.RoleLevel;
import io.troupe.demo.recording.RecordedEvent.Tone;
import io.troupe.demo.recording.Recording;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.AcceptorState;
import io.troupe.simulator.actors.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs a synod: clients propose values, each at another node, one after the other or all at once.
 * When the first acceptor has accepted something, the faults happen. The run ends when every client
 * has an answer and all nodes that are left have learned the chosen value, or when they do not
 * learn it for a while.
 */
public final class PaxosRecording {
  private static final Duration RUN_MAX = Duration.ofMinutes(2);
  private static final Duration BETWEEN_VALUES = Duration.ofMillis(60);
  private static final Duration WITHOUT_ANSWER = Duration.ofMillis(500);

  /** Before they vote, acceptors ask one another who they are. The recording begins after that. */
  private static final Duration MEETING = Duration.ofSeconds(1);

  private static final Duration REST = Duration.ofMillis(300);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final RunSettings settings;
  private final PaxosRecorder recorder = new PaxosRecorder(this::injectFaults);
  private final Stage stage;
  private final FaultInjector faults;
  private final Map<NodeId, Synod<String>> synods = new TreeMap<>();
  private final List<Client> clients = new ArrayList<>();
  private long answeredNanos;

  /** A client that has proposed a value at a node. */
  private static final class Client {
    private final String value;
    private final NodeId node;
    private @Nullable String answer;

    private Client(String value, NodeId node) {
      this.value = value;
      this.node = node;
    }

    private List<String> row() {
      return List.of(value, node.value(), answer == null ? "none until the end" : answer);
    }
  }

  private PaxosRecording(RunSettings settings) {
    this.settings = settings;
    this.stage = settings.start(recorder);
    this.faults =
        new FaultInjector(
            settings,
            stage,
            recorder,
            () ->
                recorder
                    .proposing()
                    .or(() -> clients.stream().map(client -> client.node).findFirst()));
  }

  /**
   * Runs a synod, and returns what happened.
   *
   * @param duel whether all values are proposed at once
   */
  public static Recording of(RunSettings settings, boolean duel) {
    PaxosRecording run = new PaxosRecording(settings);
    try (Stage stage = run.stage) {
      settings.nodes().forEach(run::join);
      stage.playUntil(() -> false, MEETING);
      run.recorder.begin(stage::nowNanos);
      if (duel) {
        settings.values().forEach(value -> run.propose());
      } else {
        run.proposeNext(0);
      }
      stage.playUntil(run::isOver, RUN_MAX);
      return run.recording(duel);
    }
  }

  private void injectFaults() {
    faults.trigger();
  }

  private void join(NodeId node) {
    synods.put(node, Troupe.get(stage.system(node)).synod(SynodSpec.of(Stage.SYNOD, Codec.utf8())));
  }

  private boolean isAnyLeft() {
    return faults.survivors().findAny().isPresent();
  }

  /** Proposes the i-th value, unless that has happened already. */
  private void proposeNext(int i) {
    if (clients.size() == i && i < settings.values().size() && isAnyLeft()) {
      propose();
      stage.after(WITHOUT_ANSWER, () -> proposeNext(i + 1));
    }
  }

  private void propose() {
    int i = clients.size();
    Client client = new Client(settings.values().get(i), nodeFor(i));
    clients.add(client);
    recorder.asked(client.node, "propose", "propose \"" + client.value + "\"", "");
    Synod<String> synod = synods.get(client.node);
    if (synod == null) {
      throw new IllegalStateException(client.node + " is none of " + synods.keySet());
    }
    synod
        .propose(client.value)
        .thenAccept(decision -> {
          answered(client, decision);
          stage.after(BETWEEN_VALUES, () -> proposeNext(i + 1));
        });
  }

  /** Returns the first node, then the last, the second, and so on: both sides of a split ask. */
  private NodeId nodeFor(int i) {
    List<NodeId> able = faults.survivors().toList();
    int turn = i % able.size();
    return able.get(turn % 2 == 0 ? turn / 2 : able.size() - 1 - turn / 2);
  }

  private void answered(Client client, Decision<String> decision) {
    String text =
        decision.match(
            chosen ->
                "chosen is \""
                    + chosen.value()
                    + (chosen.value().equals(client.value) ? "\"" : "\", not yours"),
            rejected -> "rejected: " + rejected.message(),
            unknown -> "unknown: " + unknown.message());
    recorder.answered(
        client.node, text, decision instanceof Decision.Chosen ? Tone.GOOD : Tone.BAD);
    client.answer = text;
    answeredNanos = stage.nowNanos();
  }

  private boolean isOver() {
    boolean waits =
        clients.stream()
            .anyMatch(client -> client.answer == null && faults.crashOf(client.node).isEmpty());
    boolean more = clients.size() < settings.values().size() && isAnyLeft();
    if (faults.isSplit() || waits || more) {
      return false;
    }
    long quietNanos = stage.nowNanos() - Math.max(answeredNanos, faults.healedNanos());
    return quietNanos >= (notInformed().isEmpty() ? REST : TIMEOUT).toNanos();
  }

  /** Returns the nodes that are left and do not know the chosen value. */
  private List<String> notInformed() {
    return faults.survivors().filter(node -> learned(node).isEmpty()).map(NodeId::value).toList();
  }

  private Optional<String> learned(NodeId node) {
    return recorder.node(node).learned().map(PaxosMessageText::of);
  }

  private Recording recording(boolean duel) {
    List<String> chosen =
        settings.nodes().stream().flatMap(node -> learned(node).stream()).distinct().toList();
    return settings.recording(
        "Paxos: %d nodes %s"
            .formatted(
                settings.nodes().size(),
                duel
                    ? "and %d proposers in a duel".formatted(settings.values().size())
                    : "choose a value"),
        "Every node proposes, accepts and learns; 2.n1 is the ballot of n1 in round 2. ",
        Map.of(
            RoleLevel.FOLLOWS,
            "accepts and learns only",
            RoleLevel.TRIES,
            "prepares (phase 1)",
            RoleLevel.LEADS,
            "proposes (phase 2)"),
        recorder.events(),
        List.of(
            Table.of(
                "Proposals",
                List.of("value", "proposed at", "answer to the client"),
                clients.stream().map(Client::row).toList()),
            Table.of(
                "Nodes at the end",
                List.of("node", "promised", "accepted", "learned", "state"),
                settings.nodes().stream().map(this::row).toList())),
        chosen.size() == 1 && notInformed().isEmpty() && isAnyLeft(),
        verdict(chosen));
  }

  private String verdict(List<String> chosen) {
    if (chosen.size() > 1) {
      return "More than one value was learned, which must never be: " + String.join(", ", chosen);
    } else if (chosen.isEmpty()) {
      return "Nobody has learned of a chosen value.";
    } else if (!isAnyLeft()) {
      return chosen.get(0) + " is chosen, but no node is left.";
    }
    String notInformed = notInformed().stream().collect(Collectors.joining(", "));
    return notInformed.isEmpty()
        ? chosen.get(0) + " is chosen, and learned by " + faults.survivorsInWords() + "."
        : chosen.get(0) + " is chosen, but not learned by " + notInformed + ".";
  }

  private List<String> row(NodeId node) {
    AcceptorState<Bytes> acceptor = recorder.node(node).journal().acceptor();
    return List.of(
        node.value(),
        PaxosMessageText.of(acceptor.promised()),
        acceptor.lastAccepted().proposal().map(PaxosMessageText::of).orElse("nothing"),
        learned(node).orElse("nothing"),
        faults.crashOf(node).orElse("runs"));
  }
}
