package io.troupe.demo.propose;

import io.troupe.actors.Codec;
import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.Troupe;
import io.troupe.cli.console.Table;
import io.troupe.demo.recording.RecordedEvent.RoleLevel;
import io.troupe.demo.recording.RecordedEvent.Tone;
import io.troupe.demo.recording.Recording;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RoleKind;
import io.troupe.simulator.actors.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs a Raft group: it elects a leader, and a client proposes the values one after the other, each
 * at the next node. When the first value is in the leader's log, the faults happen. The run ends
 * when every value has an outcome and all replicas that are left are equal, or when they do not
 * become equal for a while.
 */
public final class RaftRecording {
  private static final Duration ELECTION_MAX = Duration.ofSeconds(10);
  private static final Duration RUN_MAX = Duration.ofMinutes(2);
  private static final Duration BETWEEN_VALUES = Duration.ofMillis(60);
  private static final Duration BEFORE_RETRY = Duration.ofMillis(200);
  private static final Duration REST = Duration.ofMillis(300);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int ATTEMPTS_MAX = 10;

  private final RunSettings settings;
  private final RaftRecorder recorder = new RaftRecorder(this::injectFaults);
  private final Stage stage;
  private final FaultInjector faults;
  private final Map<NodeId, Member> members = new TreeMap<>();

  /**
   * The outcomes so far. Each has three parts: the value, the node that was asked, and the outcome.
   */
  private final List<List<String>> outcomes = new ArrayList<>();

  private long answeredNanos;

  /** A node's replica: its state, and the way to write to it. */
  private record Member(ValueList state, Group<String, String, String> group) {}

  private RaftRecording(RunSettings settings) {
    this.settings = settings;
    this.stage = settings.start(recorder);
    this.faults =
        new FaultInjector(
            settings, stage, recorder, () -> recorder.leader(node -> !stage.isCrashed(node)));
  }

  /** Runs a group, and returns what happened. */
  public static Recording of(RunSettings settings) {
    RaftRecording run = new RaftRecording(settings);
    try (Stage stage = run.stage) {
      run.recorder.begin(stage::nowNanos);
      settings.nodes().forEach(run::start);
      stage.playUntil(run::isElected, ELECTION_MAX);
      run.propose(0, 1);
      stage.playUntil(run::isOver, RUN_MAX);
      return run.recording();
    }
  }

  private void injectFaults() {
    faults.trigger();
  }

  private void start(NodeId node) {
    ValueList state = new ValueList();
    Group<String, String, String> group =
        Troupe.get(stage.system(node))
            .start(
                ReplicatedGroup.of(
                    Stage.GROUP, () -> state, Codec.utf8(), Codec.utf8(), Codec.utf8()));
    members.put(node, new Member(state, group));
  }

  private Member member(NodeId node) {
    Member member = members.get(node);
    if (member == null) {
      throw new IllegalArgumentException(node + " is none of " + members.keySet());
    }
    return member;
  }

  private boolean isElected() {
    return recorder.leader(node -> recorder.replica(node).applied() > 0).isPresent();
  }

  private void propose(int i, int attempt) {
    String value = settings.values().get(i);
    List<NodeId> able = faults.ableToAnswer();
    NodeId node = able.get((i + attempt - 1) % able.size());
    String again = attempt == 1 ? "" : ", for the " + attempt + ". time";
    recorder.asked(node, "write", "write \"" + value + "\"", again);
    member(node).group().write(value).thenAccept(outcome -> answered(i, attempt, node, outcome));
  }

  private void answered(int i, int attempt, NodeId node, Outcome<String> outcome) {
    String text =
        outcome.match(
            committed -> "committed as entry " + committed.reply(),
            rejected -> "rejected: " + rejected.message(),
            unknown -> "unknown: " + unknown.message());
    recorder.answered(node, text, outcome instanceof Outcome.Committed ? Tone.GOOD : Tone.BAD);
    answeredNanos = stage.nowNanos();
    if (outcome instanceof Outcome.Rejected && attempt < ATTEMPTS_MAX) {
      // Nothing has happened, so it can be asked again; after Unknown it must not be.
      stage.after(BEFORE_RETRY, () -> propose(i, attempt + 1));
      return;
    }
    outcomes.add(List.of(settings.values().get(i), node.value(), text));
    if (i + 1 < settings.values().size()) {
      stage.after(BETWEEN_VALUES, () -> propose(i + 1, 1));
    }
  }

  private boolean isOver() {
    if (faults.isSplit() || outcomes.size() < settings.values().size()) {
      return false;
    }
    long quietNanos = stage.nowNanos() - Math.max(answeredNanos, faults.healedNanos());
    boolean equal = faults.survivors().map(this::values).distinct().count() == 1;
    return quietNanos >= (equal ? REST : TIMEOUT).toNanos();
  }

  private List<String> values(NodeId node) {
    return member(node).state().values();
  }

  private boolean isMissing(String value, NodeId node) {
    return Collections.frequency(values(node), value)
        < Collections.frequency(settings.values(), value);
  }

  private Recording recording() {
    int count = settings.values().size();
    List<String> missing =
        settings.values().stream()
            .distinct()
            .filter(value -> faults.survivors().anyMatch(node -> isMissing(value, node)))
            .toList();
    String committed =
        count == 1 ? "The value is committed" : "All %d values are committed".formatted(count);
    return settings.recording(
        "Raft: %d nodes agree on %d %s"
            .formatted(settings.nodes().size(), count, count == 1 ? "value" : "values"),
        "",
        Map.of(
            RoleLevel.FOLLOWS, "follower", RoleLevel.TRIES, "candidate", RoleLevel.LEADS, "leader"),
        recorder.events(),
        List.of(valueTable(), nodeTable()),
        missing.isEmpty(),
        missing.isEmpty()
            ? committed + " on " + faults.survivorsInWords() + "."
            : "Not committed on %s: %s."
                .formatted(faults.survivorsInWords(), String.join(", ", missing)));
  }

  private Table valueTable() {
    List<List<String>> rows = new ArrayList<>(outcomes);
    settings.values().stream()
        .skip(outcomes.size())
        .forEach(value -> rows.add(List.of(value, "", "no answer until the end")));
    return Table.of("Values", List.of("value", "asked at", "outcome for the client"), rows);
  }

  private Table nodeTable() {
    return Table.of(
        "Nodes at the end",
        List.of("node", "role", "term", "committed values"),
        settings.nodes().stream()
            .map(node ->
                List.of(
                    node.value(),
                    faults.crashOf(node).orElseGet(() -> role(recorder.replica(node))),
                    Long.toString(recorder.replica(node).term()),
                    String.join(" ", values(node))))
            .toList());
  }

  private static String role(KnownReplica replica) {
    return replica.role() == RoleKind.LEADER
        ? "leads"
        : replica.leader().map(leader -> "follows " + leader).orElse("waits");
  }
}
