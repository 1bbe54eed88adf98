package io.troupe.sharding.internal.shard.machine.blocks;

import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.sharding.internal.proto.store.EventBlock;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Finds events in a state that does not change meanwhile. Keeps the block that it has read last.
 * Not thread-safe.
 */
public final class EventReader {
  private final BlockKeys keys;
  private final Overlay.Scanner state;
  private final Supplier<List<PackedEvent>> open;
  private List<PackedEvent> last = List.of();

  EventReader(BlockKeys keys, Overlay.Scanner state, Supplier<List<PackedEvent>> open) {
    this.keys = keys;
    this.state = state;
    this.open = open;
  }

  /** Returns a reader of a frozen shard. */
  public static EventReader of(BlockKeys keys, Frozen frozen) {
    Overlay.Scanner state =
        (from, prefix, visitor) ->
            frozen.scan(
                from,
                (key, value) -> ShardKeys.hasPrefix(key, prefix) && visitor.visit(key, value));
    List<PackedEvent> open =
        first(state, keys.openBlock(), keys.openBlock()).map(Packing::unpack).orElse(List.of());
    return new EventReader(keys, state, () -> open);
  }

  private static Optional<EventBlock> first(Overlay.Scanner state, byte[] from, byte[] prefix) {
    List<EventBlock> found = new ArrayList<>(1);
    state.scan(from, prefix, (_, value) -> !found.add(Overlay.parse(value, EventBlock.parser())));
    return found.stream().findAny();
  }

  /** See {@link StreamIndex#after}. */
  public List<EventAddress> addressesAfter(StreamRecord stream, long sequenceNr, int atMost) {
    return StreamIndex.after(keys, state, stream, sequenceNr, atMost);
  }

  /** Returns the event with an offset, which may be dead; empty if no block has it. */
  public Optional<PackedEvent> find(long offset) {
    if (!spans(last, offset)) {
      last =
          spans(open.get(), offset)
              ? open.get()
              : first(state, keys.block(offset), keys.allBlocks())
                  .map(Packing::unpack)
                  .orElse(List.of());
    }
    for (PackedEvent event : last) {
      if (event.offset() == offset) {
        return Optional.of(event);
      }
    }
    return Optional.empty();
  }

  private static boolean spans(List<PackedEvent> events, long offset) {
    return !events.isEmpty()
        && events.getFirst().offset() <= offset
        && offset <= events.getLast().offset();
  }

  /** Returns an event that is not gone. */
  public PackedEvent require(EventAddress address) {
    return find(address.offset())
        .filter(it -> it.sequenceNr() == address.sequenceNr())
        .orElseThrow(() -> keys.shard().missing("event " + address.sequenceNr() + " of an entity"));
  }

  /**
   * Returns the first blocks with an offset from this one on, up to about so many packed bytes. The
   * open block comes last.
   */
  public List<EventBlock> blocksFrom(long offset, int bytes) {
    List<EventBlock> blocks = new ArrayList<>();
    long[] room = {bytes};
    state.scan(
        keys.block(offset),
        keys.allBlocks(),
        (_, value) -> {
          int size = value.remaining();
          EventBlock block = Overlay.parse(value, EventBlock.parser());
          if (block.getLastOffset() >= offset) { // a rewritten block may end before its key
            blocks.add(block);
            room[0] -= size;
          }
          return room[0] > 0;
        });
    if (room[0] > 0 && !open.get().isEmpty() && open.get().getLast().offset() >= offset) {
      blocks.add(Packing.pack(open.get()));
    }
    return blocks;
  }

  /** Returns the numbers of the blocks that a row of a topic lists. */
  public static List<Long> blocksIn(ByteBuffer rowOfTopic) {
    return TopicIndex.blocksIn(rowOfTopic);
  }

  /** Returns the events of a block that a row of a topic lists. */
  public List<PackedEvent> eventsOf(long block) {
    return Packing.unpack(
        first(state, keys.block(block), keys.block(block))
            .orElseThrow(() -> keys.shard().missing("a block of events")));
  }

  /** Returns the offsets in a range, with both ends, that {@link DeadEvents} has marked. */
  public NavigableSet<Long> deadWithin(long from, long to) {
    NavigableSet<Long> dead = new TreeSet<>();
    state.scan(
        keys.dead(from),
        keys.allDead(),
        (key, _) -> ShardKeys.lastLong(key) <= to && dead.add(ShardKeys.lastLong(key)));
    return dead;
  }
}
