package io.troupe.sharding.internal.shard.machine.blocks;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.store.EventBlock;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import troupe.shaded.protobuf.ByteString;

/** Turns events into an {@link EventBlock}, and back. Thread-safe. */
public final class Packing {
  private static final LZ4Factory LZ4 = Lz4Library.load();

  /** LZ4 cannot shrink bytes by more. */
  private static final int MAX_RATIO = 256;

  /** A usual block fits, also if packing makes it larger. */
  private static final int BUFFER_BYTES = 9 << 10;

  private static final ThreadLocal<byte[]> CLEAR =
      ThreadLocal.withInitial(() -> new byte[BUFFER_BYTES]);
  private static final ThreadLocal<byte[]> PACKED =
      ThreadLocal.withInitial(() -> new byte[BUFFER_BYTES]);

  private Packing() {}

  /**
   * Returns the block of some events.
   *
   * @param events at least one, in the order of their offsets
   */
  public static EventBlock pack(List<PackedEvent> events) {
    return pack(events, LZ4);
  }

  private static EventBlock pack(List<PackedEvent> events, LZ4Factory lz4) {
    int clearBytes = events.stream().mapToInt(PackedEvent::size).sum();
    ByteBuffer clear = events.size() == 1 ? events.getFirst().bytes() : joined(events, clearBytes);
    Set<String> types = new LinkedHashSet<>();
    Set<String> tags = new LinkedHashSet<>();
    for (PackedEvent event : events) {
      types.add(EntityTypes.of(event.persistenceId()));
      event.forEachTag(tags::add);
    }
    LZ4Compressor compressor = lz4.fastCompressor();
    byte[] packed = buffer(PACKED, compressor.maxCompressedLength(clearBytes));
    int packedBytes =
        compressor.compress(clear.array(), clear.arrayOffset(), clearBytes, packed, 0);
    return EventBlock.newBuilder()
        .setFirstOffset(events.getFirst().offset())
        .setLastOffset(events.getLast().offset())
        .addAllTypes(types)
        .addAllTags(tags)
        .setClearBytes(clearBytes)
        .setChecksum(checksumOf(clear))
        .setPacked(ByteString.copyFrom(packed, 0, packedBytes))
        .build();
  }

  private static ByteBuffer joined(List<PackedEvent> events, int clearBytes) {
    ByteBuffer clear = ByteBuffer.wrap(buffer(CLEAR, clearBytes));
    events.forEach(event -> event.writeTo(clear));
    return clear.flip();
  }

  private static byte[] buffer(ThreadLocal<byte[]> reused, int leastBytes) {
    return leastBytes <= BUFFER_BYTES ? reused.get() : new byte[leastBytes];
  }

  /**
   * Returns the events of a block, in a list that the caller may change.
   *
   * @throws JournalException.Damaged if the block does not have the events that it was made of
   */
  public static List<PackedEvent> unpack(EventBlock block) {
    byte[] packed = block.getPacked().toByteArray();
    byte[] clear =
        new byte
            [Math.clamp(
                block.getClearBytes(),
                0,
                (int) Math.min(Integer.MAX_VALUE, (long) MAX_RATIO * packed.length))];
    try {
      if (LZ4.safeDecompressor().decompress(packed, clear) != block.getClearBytes()
          || checksumOf(ByteBuffer.wrap(clear)) != block.getChecksum()) {
        throw new JournalException.Damaged("a block of events has the wrong checksum");
      }
      ByteBuffer bytes = ByteBuffer.wrap(clear);
      List<PackedEvent> events = new ArrayList<>();
      for (int at = 0; at < clear.length; at += events.getLast().size()) {
        events.add(new PackedEvent(bytes, at));
      }
      return events;
    } catch (LZ4Exception | IndexOutOfBoundsException e) {
      throw new JournalException.Damaged("a block of events is not readable", e);
    }
  }

  /**
   * Returns the block without some events: the same object if it has none of them, and empty if it
   * has no other.
   */
  public static Optional<EventBlock> without(EventBlock block, Predicate<PackedEvent> isLeftOut) {
    return without(block, isLeftOut, LZ4);
  }

  /**
   * Returns what {@link #without} returns, with the same bytes on each node. It packs in Java, as
   * the native library chooses other bytes, and does not load everywhere.
   */
  public static Optional<EventBlock> repeatablyWithout(
      EventBlock block, Predicate<PackedEvent> isLeftOut) {
    return without(block, isLeftOut, LZ4Factory.safeInstance());
  }

  private static Optional<EventBlock> without(
      EventBlock block, Predicate<PackedEvent> isLeftOut, LZ4Factory lz4) {
    List<PackedEvent> events = unpack(block);
    if (!events.removeIf(isLeftOut)) {
      return Optional.of(block);
    }
    return events.isEmpty() ? Optional.empty() : Optional.of(pack(events, lz4));
  }

  private static int checksumOf(ByteBuffer clear) {
    CRC32C checksum = new CRC32C();
    checksum.update(clear);
    return (int) checksum.getValue();
  }
}
