package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.actors.internal.transport.BulkRoad;
import io.troupe.actors.internal.transport.CopyWindow;
import io.troupe.actors.internal.transport.Gateway;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.CopyPermit;
import io.troupe.protocols.raft.Output.SendSnapshotChunk;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftMessage.InstallSnapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Takes turns in each follower's {@link CopyWindow} for the snapshots and the missed log that one
 * leader sends. Frames wait in the log, and chunks wait here. Belongs to the replica actor.
 */
final class Copies implements CopyPermit {
  /** A turn that had to wait has come. */
  record Granted(NodeId to, long number) implements ReplicaCommand, DeadLetterSuppression {}

  private record Sent(NodeId to, CopyWindow.Turn turn) {}

  /** The copy to one follower. */
  private static final class Copy {
    /** The node's budget for snapshots bounds them. */
    private final ArrayDeque<InstallSnapshot> chunks = new ArrayDeque<>();

    private @Nullable SendSnapshotChunk wanted;
    private CopyWindow.@Nullable Turn next;
    private long nextNumber;
    private CopyWindow.@Nullable Turn last;
  }

  private final GroupContext context;
  private final ActorRef<ReplicaCommand> self;
  private final BulkRoad road;
  private final Gateway gateway;
  private final PeerSender peers;
  private final Consumer<RaftInput> step;
  private final Map<NodeId, Copy> copies = new LinkedHashMap<>();
  private final List<Sent> unconfirmed = new ArrayList<>();
  private long turns;

  Copies(
      ReplicaActor.Setup setup,
      ActorRef<ReplicaCommand> self,
      PeerSender peers,
      Consumer<RaftInput> step) {
    this.context = setup.context();
    this.self = self;
    this.road = setup.node().bulk();
    this.gateway = setup.neighbors().gateway();
    this.peers = peers;
    this.step = step;
  }

  @Override
  public boolean tryAcquire(NodeId to, long bytes) {
    Optional<CopyWindow.Turn> turn = takeTurn(to, bytes);
    turn.ifPresent(own -> unconfirmed.add(new Sent(to, own)));
    return turn.isPresent();
  }

  private Optional<CopyWindow.Turn> takeTurn(NodeId to, long bytes) {
    long now = context.now();
    Copy copy = copyTo(to);
    if (copy.next == null) {
      copy.nextNumber = ++turns;
      Granted granted = new Granted(to, turns);
      copy.next = road.windowTo(to).queue(bytes, () -> self.tell(granted), now);
    }
    if (!copy.next.tryUse(now)) {
      return Optional.empty();
    }
    copy.last = copy.next;
    copy.next = null;
    return Optional.of(copy.last);
  }

  /** Returns the command to read what the protocol wants, in chunks that suit the way there. */
  SnapshotCommand.SendChunk readingOf(SendSnapshotChunk wanted) {
    int chunkBytes = road.chunkBytes(wanted.to(), context.settings().snapshotChunkBytes());
    return new SnapshotCommand.SendChunk(wanted, chunkBytes);
  }

  /** Uses the turn, or gives it back if nothing waits for it any more. */
  void onGranted(Granted granted) {
    Copy copy = copies.get(granted.to());
    if (copy != null) {
      sendChunks(granted.to(), copy);
      step.accept(new RaftInput.CopyPermitted(granted.to()));
      if (copy.nextNumber == granted.number()) {
        leaveQueue(copy);
      }
    }
  }

  /**
   * Returns whether to read the chunks that the protocol wants. It repeats its wish when it gets no
   * answer, but chunks that wait or are under way are not lost.
   */
  boolean needsReading(SendSnapshotChunk wanted) {
    Copy copy = copyTo(wanted.to());
    SendSnapshotChunk before = copy.wanted;
    copy.wanted = wanted;
    sendChunks(wanted.to(), copy);
    return before == null
        || !before.position().equals(wanted.position())
        || before.offset() != wanted.offset()
        || (copy.chunks.isEmpty() && (copy.last == null || !copy.last.isUnderWay(context.now())));
  }

  /** Sends a chunk in its turn. It replaces the waiting chunks, unless it follows them. */
  void add(NodeId to, InstallSnapshot chunk) {
    Copy copy = copies.get(to);
    if (copy == null) {
      return; // the copy has ended while the chunk was read
    }
    InstallSnapshot before = copy.chunks.peekLast();
    if (before != null
        && !(before.file().isSameAs(chunk.file())
            && before.offset() + before.chunk().size() == chunk.offset())) {
      copy.chunks.clear();
    }
    copy.chunks.add(chunk);
    sendChunks(to, copy);
  }

  private void sendChunks(NodeId to, Copy copy) {
    while (!copy.chunks.isEmpty()) {
      CopyWindow.Turn turn = takeTurn(to, copy.chunks.element().chunk().size()).orElse(null);
      if (turn == null) {
        return;
      }
      road.send(to, peers.itemOf(to, copy.chunks.remove()), () -> turn.arrived(context.now()));
    }
  }

  /**
   * Sends a question behind the frames that were permitted and sent. The other node's gateway
   * answers it, so the answer waits for no disk, and comes also if the messages were refused.
   */
  void askForArrival() {
    if (!unconfirmed.isEmpty()) {
      for (Sent sent : unconfirmed) {
        gateway.tell(
            new GatewayCommand.AskSupport(
                List.of(sent.to()), 1, answer -> sent.turn().arrived(context.now())));
      }
      unconfirmed.clear();
    }
  }

  /** Drops what waits for a node. The protocol asks again if it still wants to send. */
  void end(NodeId to) {
    Optional.ofNullable(copies.remove(to)).ifPresent(this::leaveQueue);
  }

  void endAll() {
    List.copyOf(copies.keySet()).forEach(this::end);
  }

  private void leaveQueue(Copy copy) {
    if (copy.next != null) {
      copy.next.end(context.now());
      copy.next = null;
    }
  }

  private Copy copyTo(NodeId node) {
    return copies.computeIfAbsent(node, first -> new Copy());
  }
}
