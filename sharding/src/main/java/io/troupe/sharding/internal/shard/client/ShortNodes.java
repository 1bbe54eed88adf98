package io.troupe.sharding.internal.shard.client;

import io.troupe.persistence.JournalException;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.DiskRoom;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits.Trait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Knows which nodes are short of disk space, and refuses the commands that would fill them. A shard
 * takes users' data as long as a majority of its nodes can be reached and has room. Thread-safe.
 */
public final class ShortNodes {
  /** A node repeats each second that it is short. It may be restarted, or removed, meanwhile. */
  static final Duration LIFETIME = Duration.ofSeconds(10);

  private final LongSupplier clock;
  private final Predicate<NodeId> isReachable;
  private final Map<NodeId, Long> untilNanos = new ConcurrentHashMap<>();

  private final SnapshotCredit snapshots = new SnapshotCredit();
  private volatile DiskRoom roomHere = DiskRoom.AMPLE;

  public ShortNodes(LongSupplier clock, Predicate<NodeId> isReachable) {
    this.clock = clock;
    this.isReachable = isReachable;
  }

  /** Takes note of what a node has said about itself just now. */
  public void set(NodeId node, boolean isShort) {
    if (isShort) {
      untilNanos.put(node, clock.getAsLong() + LIFETIME.toNanos());
    } else {
      untilNanos.remove(node);
      if (untilNanos.isEmpty()) {
        snapshots.clear();
      }
    }
  }

  public void setRoomHere(DiskRoom room) {
    roomHere = room;
  }

  public DiskRoom roomHere() {
    return roomHere;
  }

  /** Returns the failure of a command that must not be sent to the shard on these nodes. */
  Optional<JournalException> refusal(Command command, int shard, List<NodeId> nodes) {
    if (command.hasDeleteEvents()) {
      snapshots.repay(command.getDeleteEvents().getPersistenceId());
    }
    if (untilNanos.isEmpty() || !CommandTraits.has(command, Trait.ADDS_DATA)) {
      return Optional.empty();
    }
    long now = clock.getAsLong();
    untilNanos.values().removeIf(until -> now - until >= 0);
    List<NodeId> lacking = nodes.stream().filter(untilNanos::containsKey).sorted().toList();
    long withRoom = nodes.stream().filter(it -> !lacking.contains(it)).filter(isReachable).count();
    return lacking.isEmpty()
            || 2 * withRoom > nodes.size()
            || (command.hasSaveSnapshot() && snapshots.take(command.getSaveSnapshot()))
        ? Optional.empty()
        : Optional.of(
            PassingRefusal.of(
                ("this write is refused, and has no effect: shard %s is short of disk space on %s."
                        + " Reads and deletions go on. Writes are taken again when there is room:"
                        + " see `troupe status`")
                    .formatted(shard, lacking)));
  }
}
