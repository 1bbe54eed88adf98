package io.troupe.actors.internal.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.internal.wire.journal.LogEventSerializer;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.CatchUpPermit;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.PersistentState;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.raft.RaftSettings;
import io.troupe.protocols.raft.RoleKind;
import io.troupe.protocols.raft.SnapshotFile;
import io.troupe.protocols.raft.Vote;
import io.troupe.protocols.support.Promises;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Draws the journals that release 468f6c9 could have left of a group of three, and runs today's
 * replicas on them over a network that loses and reorders messages. Every entry that is applied and
 * every snapshot that is installed is compared with what was committed.
 */
final class OldGroup {
  static final List<NodeId> VOTERS = List.of(new NodeId("a"), new NodeId("b"), new NodeId("c"));
  private static final Bytes BYTE = Bytes.wrap(new byte[1]);
  private static final long STEP_NANOS = 2_000_000;
  private static final int MAX_STEPS = 50_000;

  private record Delivery(NodeId to, RaftInput input) {}

  /** The first two have all that was committed; the third lacks some, or is not known to. */
  final List<NodeId> byLength = new ArrayList<>(VOTERS);

  final Map<NodeId, RaftReplica> running = new TreeMap<>();
  private final Map<NodeId, List<LogEvent>> journals = new HashMap<>();
  private final TreeMap<Long, Long> committedTerms = new TreeMap<>();
  private final List<Delivery> network = new ArrayList<>();
  private final Random random;
  private final Path directory;
  private long nowNanos;
  private long incarnation = 1_000;

  OldGroup(Random random, Path directory) {
    this.random = random;
    this.directory = directory;
    Collections.shuffle(byLength, random);
    List<Frame> committed = new ArrayList<>();
    long term = 2;
    for (int index = 1, last = 2 + random.nextInt(20); index <= last; index++) {
      boolean hasNewLeader = index == 1 || random.nextInt(5) == 0;
      term += hasNewLeader ? 2 : 0;
      committed.add(hasNewLeader ? Frame.noOp(term, index) : Frame.commands(term, index, 1, BYTE));
      committedTerms.put((long) index, term);
    }
    journals.put(byLength.get(0), journal(committed, committed.size()));
    journals.put(byLength.get(1), journal(committed, committed.size()));
    journals.put(byLength.get(2), journal(committed, random.nextInt(committed.size())));
  }

  /** Returns a journal with the first entries of what was committed, and perhaps others. */
  private List<LogEvent> journal(List<Frame> committed, int held) {
    List<Frame> frames = new ArrayList<>(committed.subList(0, held));
    long term = held == 0 ? 2 : frames.get(held - 1).term();
    if (held < committed.size() && committed.get(held).term() > term) {
      // Odd terms had leaders whose entries were never committed.
      frames.add(Frame.noOp(term + 1, held + 1));
    } else if (random.nextBoolean()) {
      frames.add(Frame.commands(term, held + 1, 1, BYTE));
    }
    long lastTerm = frames.get(frames.size() - 1).term();
    long started = 1 + random.nextInt(999);
    int snapshot = random.nextBoolean() ? 0 : random.nextInt(held + 1);
    int start = random.nextInt(snapshot + 1);
    LogPosition at = snapshot == 0 ? LogPosition.ORIGIN : frames.get(snapshot - 1).last();
    Members absent = LogEventSerializer.ABSENT_MEMBERS;
    boolean isInstalled = snapshot > 0 && random.nextInt(3) == 0;
    List<LogEvent> events = new ArrayList<>();
    if (snapshot == 0 || random.nextBoolean()) { // else a compaction has deleted the beginning
      events.add(new LogEvent.Started(started));
      events.add(new LogEvent.TermStarted(lastTerm));
      frames.subList(0, start).forEach(frame -> events.add(new LogEvent.FrameAppended(frame)));
    }
    if (isInstalled) {
      events.add(new LogEvent.SnapshotInstalled(at, absent, lastTerm, Vote.NOT_VOTED, started, 0));
    }
    frames
        .subList(isInstalled ? snapshot : start, frames.size())
        .forEach(frame -> events.add(new LogEvent.FrameAppended(frame)));
    if (snapshot > 0 && !isInstalled) {
      LogPosition from = start == 0 ? LogPosition.ORIGIN : frames.get(start - 1).last();
      events.add(new LogEvent.LogCompacted(at, from, absent, lastTerm, Vote.NOT_VOTED, started, 0));
    }
    return events;
  }

  /** Recovers a replica from its journal, in place of the one that runs. */
  RaftReplica start(NodeId node, List<NodeId> configured) {
    PersistentState state = new PersistentState();
    LogWithoutMembers upgrade =
        new LogWithoutMembers(new GroupId("g"), node, configured, directory.resolve(node.value()));
    try {
      for (LogEvent event : journalOf(node)) {
        upgrade.apply(event, state);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    RaftReplica replica =
        new RaftReplica(
            RaftSettings.defaults(),
            node,
            Members.of(configured),
            true,
            state,
            random,
            Promises.NONE,
            CatchUpPermit.ALWAYS);
    network.removeIf(delivery -> delivery.to().equals(node));
    running.put(node, replica);
    carryOut(node, replica, replica.start(++incarnation, nowNanos));
    return replica;
  }

  void loseDisk(NodeId node) {
    running.remove(node);
    journalOf(node).clear();
  }

  private List<LogEvent> journalOf(NodeId node) {
    return journals.computeIfAbsent(node, any -> new ArrayList<>());
  }

  Optional<NodeId> leader() {
    return running.entrySet().stream()
        .filter(each -> each.getValue().role() == RoleKind.LEADER)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns the last index that any replica has known to be committed. */
  long committed() {
    return committedTerms.lastKey();
  }

  /** Runs until all running replicas have committed a further write. */
  void commitOnAll() {
    long before = committed();
    runUntil(() -> {
      if (committed() == before && random.nextInt(50) == 0) {
        leader().ifPresent(leader -> give(leader, new RaftInput.Propose(nowNanos, 1, BYTE)));
      }
      return running.values().stream().allMatch(each -> each.commitIndex() > before);
    });
  }

  void runUntil(BooleanSupplier isDone) {
    for (int steps = 0; !isDone.getAsBoolean(); steps++) {
      assertThat(steps).as("steps").isLessThan(MAX_STEPS);
      step();
    }
  }

  void step() {
    nowNanos += STEP_NANOS;
    for (int i = network.size(); i > 0; i--) {
      Delivery next = network.remove(random.nextInt(network.size()));
      if (!(next.input() instanceof RaftInput.Received) || random.nextInt(10) > 0) {
        give(next.to(), next.input());
      }
    }
    running.forEach((node, replica) -> {
      if (replica.wakeAtNanos() <= nowNanos) {
        give(node, new RaftInput.Tick());
      }
    });
  }

  void give(NodeId node, RaftInput input) {
    RaftReplica replica = running.get(node);
    if (replica != null) {
      carryOut(node, replica, replica.on(input, nowNanos));
    }
  }

  private void carryOut(NodeId node, RaftReplica replica, List<Output> outputs) {
    long lastWrite = 0;
    for (Output output : outputs) {
      if (output instanceof Output.Persist persist) {
        journalOf(node).addAll(persist.events());
        lastWrite = persist.write();
      } else if (output instanceof Output.Send send) {
        send(node, replica, send.to(), send.message());
      } else if (output instanceof Output.SendSnapshotChunk chunk) {
        SnapshotFile file = new SnapshotFile(chunk.position(), chunk.members(), 1, 0);
        Bytes rest = chunk.offset() == 0 ? BYTE : Bytes.EMPTY;
        send(
            node,
            replica,
            chunk.to(),
            new RaftMessage.InstallSnapshot(
                chunk.term(), file, chunk.offset(), rest, chunk.round()));
      } else if (output instanceof Output.StoreSnapshotChunk chunk) {
        network.add(new Delivery(node, new RaftInput.SnapshotChunkStored(chunk.file(), 1, true)));
      } else if (output instanceof Output.Apply apply) {
        apply.frames().forEach(frame -> requireCommitted(frame.last()));
      } else if (output instanceof Output.RestoreSnapshot restore) {
        requireCommitted(restore.position());
      }
      assertThat(output).isNotInstanceOf(Output.OtherGroup.class);
    }
    if (lastWrite > 0) {
      give(node, new RaftInput.Persisted(lastWrite));
    }
  }

  private void send(NodeId from, RaftReplica sender, NodeId to, RaftMessage message) {
    network.add(new Delivery(to, new RaftInput.Received(from, sender.header(), message)));
  }

  private void requireCommitted(LogPosition position) {
    assertThat(committedTerms.computeIfAbsent(position.index(), any -> position.term()))
        .as("the term of the committed entry %d", position.index())
        .isEqualTo(position.term());
  }
}
