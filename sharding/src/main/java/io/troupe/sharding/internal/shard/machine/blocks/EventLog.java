package io.troupe.sharding.internal.shard.machine.blocks;

import io.troupe.sharding.internal.proto.store.EventBlock;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The events of a shard, in the order of their offsets. They gather in an open block, which is an
 * ordinary row. A full block is packed and written once, behind the shard's other blocks, so the
 * engine never has to merge it. Not thread-safe.
 */
public final class EventLog {
  /** A block has 8 KiB, or one larger event. A recovery unpacks a whole block for each event. */
  private static final int UNITS_IN_BLOCK = 64;

  private static final int UNIT_BYTES = 128;

  /** Is packed only when the overlay is written or frozen. */
  private final class OpenBlock extends Overlay.Entry {
    private OpenBlock() {
      super(keys.openBlock());
    }

    @Override
    protected byte @Nullable [] value() {
      return open.isEmpty() ? null : Packing.pack(open).toByteArray();
    }

    /** A write would not free its memory. */
    @Override
    protected int valueBytes() {
      return 0;
    }
  }

  private final BlockKeys keys;
  private final Overlay overlay;
  private final TopicIndex topics;
  private final List<PackedEvent> open = new ArrayList<>();
  private final OpenBlock openRow;
  private int openBytes;
  private long closedTo;
  private long closedBytes;

  public EventLog(BlockKeys keys, Overlay overlay) {
    this.keys = keys;
    this.overlay = overlay;
    this.topics = new TopicIndex(keys, overlay);
    this.openRow = new OpenBlock();
  }

  /** Takes what is stored. The overlay must be empty. */
  public void read() {
    topics.reset();
    open.clear();
    overlay.get(keys.openBlock(), EventBlock.parser()).map(Packing::unpack).ifPresent(open::addAll);
    openBytes = open.stream().mapToInt(PackedEvent::size).sum();
    ByteBuffer closed =
        overlay.get(keys.closedBlocks()).orElseGet(() -> ByteBuffer.allocate(2 * Long.BYTES));
    closedTo = closed.getLong();
    closedBytes = closed.getLong();
  }

  /** Returns the size of all events before they were packed, with the dead ones. */
  public long clearBytes() {
    return closedBytes + openBytes;
  }

  /** Adds an event, whose offset must be the largest. */
  public void append(PackedEvent event) {
    requireLast(event.offset());
    int full = overlay.limit(UNITS_IN_BLOCK) * UNIT_BYTES;
    if (openBytes + event.size() > full) {
      closeBlock();
    }
    open.add(event);
    openBytes += event.size();
    overlay.put(openRow);
    if (openBytes >= full) {
      closeBlock();
    }
  }

  /** Adds a block as it is, whose offsets must be the largest. */
  public void append(EventBlock block) {
    requireLast(block.getFirstOffset());
    closeBlock();
    store(block);
  }

  private void requireLast(long offset) {
    long last = open.isEmpty() ? closedTo : open.getLast().offset();
    if (offset <= last) {
      throw new IllegalStateException(
          "shard %d gets offset %d after %d".formatted(keys.shard().shard(), offset, last));
    }
  }

  private void closeBlock() {
    if (!open.isEmpty()) {
      store(Packing.pack(open));
      open.clear();
      openBytes = 0;
      overlay.put(openRow);
    }
  }

  private void store(EventBlock block) {
    topics.add(block);
    overlay.put(keys.block(block.getLastOffset()), block);
    closedTo = block.getLastOffset();
    addClosedBytes(block.getClearBytes());
  }

  private void addClosedBytes(long bytes) {
    closedBytes += bytes;
    overlay.putLongs(keys.closedBlocks(), closedTo, closedBytes);
  }

  /** Closes the open block and the last run, so that the rows of the topics cover all events. */
  public void indexAll() {
    closeBlock();
    topics.endRun();
  }

  /** Returns a reader that is right until the next change. */
  public EventReader reader() {
    return new EventReader(keys, overlay::scan, () -> open);
  }

  /**
   * Passes on the events of each block that may have a topic at an offset or later, until the
   * visitor has enough. Returns whether that was all.
   *
   * @param topic {@link BlockKeys#ofType} or {@link BlockKeys#tagged}
   */
  public boolean scan(byte[] topic, long from, Predicate<List<PackedEvent>> visitor) {
    for (long next = from; next <= closedTo; ) {
      List<Long> numbers = topics.blocksFrom(topic, next);
      for (long number : numbers) {
        EventBlock block =
            overlay
                .get(keys.block(number), EventBlock.parser())
                .orElseThrow(() -> keys.shard().missing("a block of events"));
        if (!visitor.test(Packing.unpack(block))) {
          return false;
        }
      }
      next = (numbers.isEmpty() ? closedTo : numbers.getLast()) + 1;
    }
    return open.isEmpty() || visitor.test(open);
  }

  /**
   * Writes the block in which an offset would lie again, without some events.
   *
   * @param deadUpTo gets the last offset that can lie in that block, and returns those to leave out
   */
  void rewrite(long offset, LongFunction<Set<Long>> deadUpTo) {
    Optional<byte[]> key = overlay.firstKey(keys.block(offset), keys.allBlocks());
    long number = key.map(ShardKeys::lastLong).orElse(Long.MAX_VALUE);
    Set<Long> dead = deadUpTo.apply(number);
    if (key.isEmpty()) {
      open.removeIf(it -> dead.contains(it.offset()));
      openBytes = open.stream().mapToInt(PackedEvent::size).sum();
      overlay.put(openRow);
      return;
    }
    EventBlock before = overlay.get(key.get(), EventBlock.parser()).orElseThrow();
    EventBlock after =
        Packing.without(before, it -> dead.contains(it.offset()))
            .orElse(EventBlock.getDefaultInstance());
    if (after.getClearBytes() < before.getClearBytes()) {
      topics.update(number, before, after);
      addClosedBytes(after.getClearBytes() - before.getClearBytes());
      if (after.getClearBytes() == 0) {
        overlay.delete(key.get());
      } else {
        overlay.put(key.get(), after);
      }
    }
  }
}
