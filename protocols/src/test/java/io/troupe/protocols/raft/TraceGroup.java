package io.troupe.protocols.raft;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.Promises;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A handful of replicas whose messages are delivered by hand, for traces. All share one clock, all
 * random draws are 0, and snapshots consist of two chunks of one byte. A disk syncs at once unless
 * it was told to stall.
 */
final class TraceGroup {
  private final Map<NodeId, Node> nodes = new TreeMap<>();
  private final List<Envelope> network = new ArrayList<>();
  private final StringBuilder lines = new StringBuilder();
  private long nowNanos;
  private long proposals;

  TraceGroup(List<NodeId> voters) {
    voters.forEach(id -> nodes.put(id, new Node(id)));
  }

  /** Takes what was written since the last call. */
  String takeLines() {
    String taken = lines.toString();
    lines.setLength(0);
    return taken;
  }

  Node node(NodeId id) {
    Node node = nodes.get(id);
    if (node == null) {
      throw new IllegalArgumentException("no replica " + id + " in " + nodes.keySet());
    }
    return node;
  }

  void pass(long ms) {
    nowNanos += ms * ReplicaFixture.MS;
  }

  /** Delivers the oldest message between two nodes whose name starts with {@code kind}. */
  void deliver(NodeId from, NodeId to, String kind) {
    Envelope envelope = take(from, to, kind);
    node(to).on(new RaftInput.Received(from, envelope.header, envelope.message));
  }

  void drop(NodeId from, NodeId to, String kind) {
    take(from, to, kind);
  }

  /** Delivers all that is under way among {@code among}, and what it causes, until all is quiet. */
  void settle(List<NodeId> among) {
    for (boolean quiet = false; !quiet; ) {
      Optional<Envelope> next =
          network.stream().filter(e -> among.contains(e.from) && among.contains(e.to)).findFirst();
      next.ifPresent(e -> deliver(e.from, e.to, e.message.getClass().getSimpleName()));
      quiet = next.isEmpty();
    }
  }

  /** Everything under way is lost. */
  void dropAll() {
    network.clear();
  }

  private Envelope take(NodeId from, NodeId to, String kind) {
    for (Iterator<Envelope> all = network.iterator(); all.hasNext(); ) {
      Envelope next = all.next();
      boolean named = next.message.getClass().getSimpleName().startsWith(kind);
      if (next.from.equals(from) && next.to.equals(to) && named) {
        all.remove();
        return next;
      }
    }
    throw new IllegalArgumentException("no " + kind + " is under way from " + from + " to " + to);
  }

  private record Envelope(NodeId from, NodeId to, RaftHeader header, RaftMessage message) {}

  /** One replica with its journal. */
  final class Node {
    private final NodeId id;
    private final List<LogEvent> durable = new ArrayList<>();
    private final List<Output.Persist> unsynced = new ArrayList<>();
    private final Map<Long, Long> storedBytes = new TreeMap<>();
    private boolean diskStalls;
    private long incarnation;
    private Optional<RaftReplica> running = Optional.empty();

    private Node(NodeId id) {
      this.id = id;
    }

    /** Puts events into the journal of a replica that does not run. */
    void journal(List<LogEvent> events) {
      durable.addAll(events);
    }

    void start() {
      start(replica -> replica.start(incarnation, nowNanos));
    }

    /** Starts with the journal, and without the snapshot that it refers to. */
    void startWithoutState() {
      storedBytes.clear();
      start(replica -> replica.startWithoutState(incarnation, nowNanos));
    }

    /** Starts with the journal, after the machine could not apply a committed position. */
    void startWithoutStateAt(LogPosition committed) {
      start(replica -> replica.startWithoutStateAt(committed, incarnation, nowNanos));
    }

    private void start(Function<RaftReplica, List<Output>> how) {
      PersistentState state = new PersistentState();
      durable.forEach(state::apply);
      Members members = Members.of(nodes.keySet());
      RaftSettings settings = ReplicaFixture.settings(64 << 20, 0, 256 << 20);
      RaftReplica replica =
          new RaftReplica(
              settings, id, members, true, state, () -> 0L, Promises.NONE, CatchUpPermit.ALWAYS);
      running = Optional.of(replica);
      incarnation++;
      carryOut(how.apply(replica));
    }

    /** What was not synced is lost, and all messages to and from the node. */
    void crash() {
      running = Optional.empty();
      unsynced.clear();
      network.removeIf(e -> e.from.equals(id) || e.to.equals(id));
    }

    void stall() {
      diskStalls = true;
    }

    void sync() {
      diskStalls = false;
      syncAll();
    }

    /** Time goes on to the next deadline of this replica; the others' ticks are late. */
    void timeout() {
      nowNanos = Math.max(nowNanos, replica().wakeAtNanos());
      on(new RaftInput.Tick());
    }

    void propose(String command) {
      Bytes bytes = ReplicaFixture.bytes(command);
      on(new RaftInput.Propose(++proposals, 1, bytes));
    }

    void snapshot(long index) {
      on(new RaftInput.SnapshotTaken(replica().log().before(index + 1), 0));
    }

    void on(RaftInput input) {
      if (running.isPresent()) {
        carryOut(replica().on(input, nowNanos));
      }
    }

    RaftReplica replica() {
      return running.orElseThrow(() -> new IllegalStateException(id + " does not run"));
    }

    private void carryOut(List<Output> outputs) {
      outputs.forEach(new TraceText(id, lines)::write);
      for (Output output : outputs) {
        switch (output) {
          case Output.Persist persist -> unsynced.add(persist);
          case Output.Send send -> send(send.to(), send.message());
          case Output.SendSnapshotChunk chunk -> send(chunk.to(), install(chunk));
          case Output.StoreSnapshotChunk chunk -> store(chunk);
          case Output.Apply _,
              Output.RestoreSnapshot _,
              Output.TakeSnapshot _,
              Output.ProposalAppended _,
              Output.ProposalRefused _,
              Output.ReadReady _,
              Output.ReadRefused _,
              Output.MembersCommitted _,
              Output.OtherGroup _,
              Output.RoleChanged _,
              Output.EntriesLost _ -> {}
        }
      }
      if (!diskStalls) {
        syncAll();
      }
    }

    private void send(NodeId to, RaftMessage message) {
      network.add(new Envelope(id, to, replica().header(), message));
    }

    private RaftMessage install(Output.SendSnapshotChunk chunk) {
      Bytes bytes = ReplicaFixture.bytes("s");
      SnapshotFile file = new SnapshotFile(chunk.position(), chunk.members(), 2, 0);
      return new RaftMessage.InstallSnapshot(
          chunk.term(), file, chunk.offset(), bytes, chunk.round());
    }

    private void store(Output.StoreSnapshotChunk chunk) {
      long index = chunk.file().position().index();
      long stored = storedBytes.getOrDefault(index, 0L);
      long now = chunk.offset() == stored ? stored + chunk.chunk().size() : stored;
      storedBytes.put(index, now);
      on(new RaftInput.SnapshotChunkStored(chunk.file(), now, now == 2));
    }

    private void syncAll() {
      while (!unsynced.isEmpty()) {
        Output.Persist oldest = unsynced.remove(0);
        durable.addAll(oldest.events());
        on(new RaftInput.Persisted(oldest.write()));
      }
    }
  }
}
