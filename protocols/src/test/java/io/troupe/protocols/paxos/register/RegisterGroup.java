package io.troupe.protocols.paxos.register;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.AcceptorMembership;
import io.troupe.protocols.paxos.Ballot;
import io.troupe.protocols.paxos.Introduction;
import io.troupe.protocols.paxos.ProposerSettings;
import io.troupe.protocols.paxos.ReservedRounds;
import io.troupe.protocols.quorum.QuorumSystem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Acceptors a, b and c and proposers p and q, on disks that take no time and a network that
 * delivers in the order of sending, unless the test takes messages away. Random draws are 0.
 */
final class RegisterGroup {
  static final NodeId A = new NodeId("a");
  static final NodeId B = new NodeId("b");
  static final NodeId C = new NodeId("c");
  static final NodeId P = new NodeId("p");
  static final NodeId Q = new NodeId("q");
  static final RegisterKey K = new RegisterKey("k");
  static final long MS = 1_000_000;
  static final RegisterSettings SETTINGS =
      new RegisterSettings(
          new ProposerSettings(100 * MS, 10 * MS, 1_000 * MS, 100),
          1_000 * MS,
          4,
          10,
          100,
          3,
          1_000);

  /** A message under way. */
  record Envelope(NodeId from, NodeId to, RegisterMessage message) {}

  final SortedMap<NodeId, RegisterAcceptor> acceptors = new TreeMap<>();
  final SortedMap<NodeId, RegisterProposer> proposers = new TreeMap<>();
  final List<RegisterOutput.Finished> finished = new ArrayList<>();
  final List<Envelope> sent = new ArrayList<>();
  private final ArrayDeque<Envelope> wire = new ArrayDeque<>();
  private final Set<NodeId> down = new HashSet<>();
  private final RegisterSettings settings;
  private long nowNanos;
  private long lastId;

  RegisterGroup() {
    this(SETTINGS);
  }

  RegisterGroup(RegisterSettings settings) {
    this.settings = settings;
    for (NodeId each : List.of(A, B, C)) {
      acceptors.put(each, acceptor(each, List.of(A, B, C), settings));
    }
    restart(P, 1);
    restart(Q, 1);
  }

  /** Returns an acceptor that votes. */
  static RegisterAcceptor acceptor(NodeId self, List<NodeId> all, RegisterSettings settings) {
    SortedMap<NodeId, Long> members = new TreeMap<>();
    all.forEach(each -> members.put(each, 2L));
    AcceptorMembership standing = new AcceptorMembership(2, members);
    RegisterMemory memory = new RegisterMemory();
    memory.apply(new RegisterEvent.StandingChanged(standing, Ballot.NONE));
    RegisterAcceptor acceptor =
        new RegisterAcceptor(self, QuorumSystem.majority(all), settings, memory, 3, 0);
    RegisterMessage known =
        new RegisterMessage.Introduced(
            new Introduction((3L << 20) + 1, standing, Ballot.NONE), Optional.empty());
    acceptor.on(new RegisterInput.Tick(), 0); // asks, and each question has a number
    all.forEach(each -> acceptor.on(new RegisterInput.Received(each, known), 0));
    return acceptor;
  }

  /** Proposers prepare for every change. */
  static RegisterGroup withoutStickiness() {
    return new RegisterGroup(
        new RegisterSettings(
            SETTINGS.proposer(),
            SETTINGS.operationTimeoutNanos(),
            SETTINGS.maxPendingRequests(),
            0,
            SETTINGS.maxValueBytes(),
            SETTINGS.maxKeys(),
            SETTINGS.maxTotalBytes()));
  }

  /** A proposer begins a new life; it remembers nothing but that all rounds so far are used. */
  void restart(NodeId proposer, long incarnation) {
    proposers.put(
        proposer,
        new RegisterProposer(
            proposer,
            QuorumSystem.majority(List.of(A, B, C)),
            settings,
            new ReservedRounds(incarnation - 1, 100 * (incarnation - 1)),
            incarnation,
            () -> 0));
  }

  /** An acceptor begins a new life on an empty disk, and asks the others. */
  void loseMemory(NodeId node) {
    acceptors.put(
        node,
        new RegisterAcceptor(
            node,
            QuorumSystem.majority(List.copyOf(acceptors.keySet())),
            settings,
            new RegisterMemory(),
            4,
            nowNanos));
    input(node, new RegisterInput.Tick());
  }

  boolean votes(NodeId acceptor) {
    return Optional.ofNullable(acceptors.get(acceptor)).orElseThrow().joining().votes();
  }

  /** Nothing reaches the node, nor leaves it, until it is up again. */
  void down(NodeId node) {
    down.add(node);
  }

  void up(NodeId node) {
    down.remove(node);
  }

  /** Asks, lets everything arrive, and tells what came of it; fails if there is no answer. */
  ChangeOutcome change(NodeId proposer, Change change) {
    return settle(ask(proposer, change));
  }

  ChangeOutcome collect(NodeId proposer) {
    return settle(startCollection(proposer));
  }

  /** Everything arrives, and who backs off comes back, until there is an answer. */
  private ChangeOutcome settle(long id) {
    deliverAll();
    for (int pauses = 0; outcome(id).isEmpty() && pauses < 5; pauses++) {
      passMs(10);
      deliverAll();
    }
    return outcome(id).orElseThrow();
  }

  long startCollection(NodeId proposer) {
    input(proposer, new RegisterInput.Collect(++lastId, K));
    return lastId;
  }

  long ask(NodeId proposer, Change change) {
    return ask(proposer, K, change);
  }

  long ask(NodeId proposer, RegisterKey key, Change change) {
    input(proposer, new RegisterInput.Request(++lastId, key, change));
    return lastId;
  }

  Optional<ChangeOutcome> outcome(long id) {
    return finished.stream()
        .filter(it -> it.id() == id)
        .map(RegisterOutput.Finished::outcome)
        .findFirst();
  }

  void deliverAll() {
    while (!wire.isEmpty()) {
      deliver(wire.remove());
    }
  }

  /** Delivers what is under way, but not what is sent because of it. */
  void deliverOnce() {
    List<Envelope> now = takeAll();
    now.forEach(this::deliver);
  }

  /** Takes everything off the wire. */
  List<Envelope> takeAll() {
    List<Envelope> all = List.copyOf(wire);
    wire.clear();
    return all;
  }

  void deliver(Envelope envelope) {
    if (!down.contains(envelope.to) && !down.contains(envelope.from)) {
      input(envelope.to, new RegisterInput.Received(envelope.from, envelope.message));
    }
  }

  void passMs(long ms) {
    nowNanos += ms * MS;
    proposers.keySet().forEach(proposer -> input(proposer, new RegisterInput.Tick()));
  }

  private void input(NodeId node, RegisterInput input) {
    RegisterAcceptor acceptor = acceptors.get(node);
    RegisterProposer proposer = proposers.get(node);
    List<RegisterOutput> outputs =
        acceptor != null
            ? acceptor.on(input, nowNanos)
            : Optional.ofNullable(proposer).orElseThrow().on(input, nowNanos);
    for (RegisterOutput output : outputs) {
      switch (output) {
        case RegisterOutput.Persist persist ->
            input(node, new RegisterInput.Persisted(persist.write()));
        case RegisterOutput.Send send -> {
          Envelope envelope = new Envelope(node, send.to(), send.message());
          sent.add(envelope);
          wire.add(envelope);
        }
        case RegisterOutput.Finished done -> finished.add(done);
        case RegisterOutput.PhaseChanged _ -> {}
      }
    }
  }

  static RegisterState state(String text) {
    return RegisterState.of(Bytes.wrap(text.getBytes(UTF_8)));
  }

  static Change write(String text) {
    return _ -> RegisterState.of(Bytes.wrap(text.getBytes(UTF_8)));
  }

  static Change append(String text) {
    return state ->
        state(state.value().map(it -> new String(it.sharedArray(), UTF_8)).orElse("") + text);
  }

  static ChangeOutcome committed(RegisterState before, RegisterState after) {
    return new ChangeOutcome.Committed(before, after);
  }
}
