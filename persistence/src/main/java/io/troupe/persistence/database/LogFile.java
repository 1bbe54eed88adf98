package io.troupe.persistence.database;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Reads a file in LevelDB's log format, which logs and manifests have. It tells an unfinished write
 * at the end from damage in the middle, which LevelDB skips in silence.
 *
 * <p>The format has blocks of 32 KiB. In them are fragments of checksum (4), length (2), type (1)
 * and data. A record is one fragment of type FULL, or several of the types FIRST, MIDDLE, LAST. A
 * header of zeros ends the file.
 *
 * <p>The commit log writes over its old files. So its checksums begin with the number of the file,
 * and what an earlier log has left behind the end is not readable.
 */
public final class LogFile {
  static final int BLOCK_BYTES = 32 * 1024;

  /** The size of a fragment's header. */
  static final int HEADER_BYTES = 7;

  /** The places of length and type in a fragment's header; the checksum stands at its beginning. */
  static final int LENGTH_AT = 4;

  static final int TYPE_AT = 6;

  /** The size of a batch's header: number of the first entry (8), count of entries (4). */
  public static final int BATCH_HEADER_BYTES = 12;

  private static final int FULL = 1;
  private static final int FIRST = 2;
  private static final int MIDDLE = 3;
  private static final int LAST = 4;
  private static final int NONE = -1;
  private static final byte[] ZEROS = new byte[BLOCK_BYTES];

  /** Stands for the number of a file whose checksums do not cover any, as those of LevelDB. */
  public static final long UNNUMBERED = 0;

  /** Takes each whole record, and the places where it begins and ends. */
  @FunctionalInterface
  public interface Records {
    void accept(byte[] record, long begin, long end);
  }

  private final long number;
  private final Records records;
  private final CRC32C crc = new CRC32C();
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private boolean inRecord;
  private long recordAt;
  private long goodEnd;
  private long badAt = NONE;
  private boolean goodAfterBad;
  private boolean isTorn;

  private LogFile(long number, Records records) {
    this.number = number;
    this.records = records;
  }

  /**
   * The result of a scan.
   *
   * @param goodEnd where the last whole record ends
   * @param tornTail whether something unfinished or unreadable follows it, and not a header of
   *     zeros
   * @param damagedAt where something unreadable stands <em>before</em> the start of a readable
   *     record; -1 if nowhere
   */
  public record Scan(long goodEnd, boolean tornTail, long damagedAt) {}

  /**
   * Passes all whole records to the consumer, in order, up to the first unreadable one.
   *
   * @param number that the checksums cover, or {@link #UNNUMBERED}
   */
  public static Scan scan(Path file, long number, Records records) throws IOException {
    return scan(file, number, 0, records);
  }

  /** Does the same from a place at which a record has ended. */
  static Scan scan(Path file, long number, long from, Records records) throws IOException {
    LogFile scan = new LogFile(number, records);
    scan.goodEnd = from;
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      for (long at = from - from % BLOCK_BYTES;
          at < channel.size() && !scan.goodAfterBad;
          at += BLOCK_BYTES) {
        block.clear();
        while (block.hasRemaining() && channel.read(block, at + block.position()) > 0) {}
        scan.block(block.flip(), at, (int) Math.max(0, from - at));
        if (block.limit() < BLOCK_BYTES) {
          break; // if the file has grown meanwhile, the rest of this block must not be skipped
        }
      }
    }
    return new Scan(
        scan.goodEnd, scan.isTorn || scan.inRecord, scan.goodAfterBad ? scan.badAt : NONE);
  }

  /**
   * Returns where a byte of a record stands in the file. The record is cut into fragments at the
   * ends of blocks.
   *
   * @param recordAt where the record's first fragment begins
   * @param offset of the byte in the record
   */
  static long placeOf(long recordAt, long offset) {
    long inFirst = BLOCK_BYTES - recordAt % BLOCK_BYTES - HEADER_BYTES;
    if (offset < inFirst) {
      return recordAt + HEADER_BYTES + offset;
    }
    int inBlock = BLOCK_BYTES - HEADER_BYTES;
    long block = recordAt / BLOCK_BYTES + 1 + (offset - inFirst) / inBlock;
    return block * BLOCK_BYTES + HEADER_BYTES + (offset - inFirst) % inBlock;
  }

  /** Returns the header of a batch. */
  public static byte[] batchHeader(long firstEntry, int entries) {
    return ByteBuffer.allocate(BATCH_HEADER_BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(firstEntry)
        .putInt(entries)
        .array();
  }

  static byte type(boolean begins, boolean ends) {
    return (byte) (begins ? (ends ? FULL : FIRST) : (ends ? LAST : MIDDLE));
  }

  private void block(ByteBuffer block, long blockAt, int from) {
    int at = from;
    while (block.limit() - at >= HEADER_BYTES) {
      if (!isFragment(block, at)) {
        bad(blockAt + at, !isZero(block, at, at + HEADER_BYTES));
        at = nextFragment(block, at + 1);
        if (at == NONE) {
          return;
        }
      }
      int end = at + HEADER_BYTES + lengthAt(block, at);
      fragment(block, at, end, blockAt);
      at = end;
    }
    if (!isZero(block, at, block.limit())) {
      bad(blockAt + at, true);
    }
  }

  private void fragment(ByteBuffer block, int at, int end, long blockAt) {
    int type = block.get(at + TYPE_AT);
    boolean starts = type == FULL || type == FIRST;
    if (badAt == NONE && starts == inRecord) {
      bad(blockAt + at, true);
    }
    if (badAt != NONE) {
      // One write is under way at a time. So what is readable behind an unreadable place and begins
      // no record belongs to the same unfinished write, whose pages reached the disk out of order.
      goodAfterBad |= starts;
      return;
    }
    if (starts) {
      recordAt = blockAt + at;
    }
    pending.write(block.array(), block.arrayOffset() + at + HEADER_BYTES, end - at - HEADER_BYTES);
    inRecord = true;
    if (type == FULL || type == LAST) {
      records.accept(pending.toByteArray(), recordAt, blockAt + end);
      pending.reset();
      inRecord = false;
      goodEnd = blockAt + end;
    }
  }

  private void bad(long at, boolean torn) {
    if (badAt == NONE) {
      badAt = at;
      isTorn = torn;
    }
  }

  private int nextFragment(ByteBuffer block, int from) {
    if (isZero(block, from, block.limit())) {
      return NONE; // an open manifest ends with up to 1 MiB of zeros, and is read often
    }
    byte[] bytes = block.array();
    int typeAt = block.arrayOffset() + TYPE_AT;
    int last = block.limit() - HEADER_BYTES;
    for (int at = from; at <= last; at++) {
      // Most of a new file is zeros, which are no type.
      if (bytes[at + typeAt] != 0 && isFragment(block, at)) {
        return at;
      }
    }
    return NONE;
  }

  private boolean isFragment(ByteBuffer block, int at) {
    int length = lengthAt(block, at);
    int type = block.get(at + TYPE_AT);
    if (type < FULL || type > LAST || at + HEADER_BYTES + length > block.limit()) {
      return false;
    }
    return block.getInt(at) == checksum(crc, number, block.slice(at + TYPE_AT, 1 + length));
  }

  private static int lengthAt(ByteBuffer block, int at) {
    return Short.toUnsignedInt(block.getShort(at + LENGTH_AT));
  }

  private static boolean isZero(ByteBuffer block, int from, int to) {
    int offset = block.arrayOffset();
    return from >= to
        || Arrays.equals(block.array(), offset + from, offset + to, ZEROS, 0, to - from);
  }

  /** Returns the checksum of a fragment, given its type and data. */
  static int checksum(CRC32C crc, long number, ByteBuffer typeAndData) {
    crc.reset();
    if (number != UNNUMBERED) {
      for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
        crc.update((int) (number >>> shift));
      }
    }
    crc.update(typeAndData);
    return mask((int) crc.getValue());
  }

  /**
   * Returns a CRC as LevelDB stores it, rotated and shifted, since a CRC of data that has CRCs in
   * it is poor.
   */
  static int mask(int crc) {
    return Integer.rotateRight(crc, 15) + 0xa282ead8;
  }
}
