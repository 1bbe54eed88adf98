package io.troupe.persistence.database;

import io.troupe.persistence.Varints;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * Verifies the checksums of a LevelDB table. It cannot verify tables whose list of blocks is
 * compressed; the journal has none. The engines verify tables when they read them, but do not say
 * which file is damaged.
 *
 * <p>The format: a table has blocks, each followed by its compression type (1) and checksum (4).
 * The last 48 bytes point to the index block, whose values point to the data blocks.
 */
public final class TableFile {
  private static final long MAGIC = 0xdb4775248b80fb57L;
  private static final int FOOTER_BYTES = 48;
  private static final int BLOCK_TRAILER_BYTES = 5;
  private static final byte UNCOMPRESSED = 0;
  public static final byte DELETION = 0;
  private static final int PIECE_BYTES = 64 << 10;

  private final FileChannel channel;
  private final long end;

  public TableFile(FileChannel channel, long end) {
    this.channel = channel;
    this.end = end;
  }

  /** Reads the whole table, and returns whether all of it is as it was written. */
  static boolean isIntact(Path file) throws IOException {
    return FileCheck.passes(
        file, channel -> new TableFile(channel, channel.size()).areBlocks(TableFile::isIntact));
  }

  /** Returns whether the index of a table that ends at {@code end} is as it was written. */
  static boolean hasIntactIndex(Path file, long end) throws IOException {
    return FileCheck.passes(file, channel -> new TableFile(channel, end).hasIntactIndex());
  }

  private boolean hasIntactIndex() throws IOException {
    ByteBuffer footer = footer();
    return isIntact(readBlock(footer)) && isIntactAt(Varints.get(footer), Varints.get(footer));
  }

  /** Reads in pieces: the index of a new table has a megabyte, and is verified again and again. */
  private boolean isIntactAt(long at, long length) throws IOException {
    long checksumAt = at + length + BLOCK_TRAILER_BYTES - Integer.BYTES;
    int checksum = read(checksumAt, Integer.BYTES).getInt();
    CRC32C crc = new CRC32C();
    for (long next = at; next < checksumAt; next += PIECE_BYTES) {
      crc.update(read(next, Math.min(PIECE_BYTES, checksumAt - next)));
    }
    return checksum == LogFile.mask((int) crc.getValue());
  }

  private ByteBuffer footer() throws IOException {
    ByteBuffer footer = read(end - FOOTER_BYTES, FOOTER_BYTES);
    if (footer.getLong(FOOTER_BYTES - Long.BYTES) != MAGIC) {
      throw new IllegalArgumentException("the footer of the table is missing");
    }
    return footer;
  }

  /**
   * Returns the first damaged table of a database. Tables that are not in use do not count, since a
   * stop in the middle of a compaction leaves unfinished ones.
   */
  static Optional<Path> firstDamaged(Path database) throws IOException {
    Map<Long, Path> tables = Manifest.tablesIn(database);
    tables.keySet().retainAll(Manifest.read(Manifest.fileOf(database)).tables().keySet());
    for (Path table : tables.values()) {

      // One that vanishes meanwhile was not damaged.
      if (Files.exists(table) && !isIntact(table)) {
        return Optional.of(table);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether a file has the table that the manifest names, with an intact index. This reads
   * the index and the first key, some hundredths of the table. Native LevelDB verifies what the
   * index leads to, but not the index itself.
   *
   * @param end where the table ends in the file
   */
  static boolean leads(Path file, long end, Manifest.Table table) throws IOException {
    return FileCheck.passes(
        file,
        channel -> {
          TableFile found = new TableFile(channel, end);
          ByteBuffer index = found.index();
          return isCompressed(index) || found.beginsWith(index, table.firstKey());
        });
  }

  /**
   * Returns whether a table has the mark of a deletion that fulfils a condition.
   *
   * @param condition gets the key, and the number that LevelDB gave to the write
   * @throws IOException also if the table is damaged or compressed
   */
  static boolean hasDeletion(Path file, BiPredicate<byte[], Long> condition) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      return !new TableFile(channel, channel.size())
          .areBlocks(block -> !hasDeletion(block, condition));
    } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static boolean hasDeletion(ByteBuffer block, BiPredicate<byte[], Long> condition) {
    for (Entry entry : entries(block)) {
      int end = entry.key().length - Long.BYTES;
      long suffix = ByteBuffer.wrap(entry.key()).order(ByteOrder.LITTLE_ENDIAN).getLong(end);
      if ((byte) suffix == DELETION
          && condition.test(Arrays.copyOf(entry.key(), end), suffix >>> 8)) {
        return true;
      }
    }
    return false;
  }

  /** An entry of a block. Its key ends with the entry's type (1) and number (7). */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Entry(byte[] key, ByteBuffer value) {}

  /**
   * Returns the entries of a block, in which a key shares its beginning with the one before.
   *
   * @throws IllegalArgumentException if the block is altered or compressed
   */
  public static List<Entry> entries(ByteBuffer block) {
    if (!isIntact(block) || isCompressed(block)) {
      throw new IllegalArgumentException("a block is damaged or compressed");
    }
    limitToEntries(block);
    List<Entry> entries = new ArrayList<>();
    byte[] key = {};
    while (block.hasRemaining()) {
      int shared = (int) Varints.get(block);
      int own = (int) Varints.get(block);
      int valueBytes = (int) Varints.get(block);
      key = Arrays.copyOf(key, shared + own);
      block.get(key, shared, own);
      entries.add(new Entry(key, block.slice(block.position(), valueBytes)));
      block.position(block.position() + valueBytes);
    }
    return entries;
  }

  /** Returns whether the table has a compressed block. */
  static boolean isCompressed(Path file) throws IOException {
    boolean[] any = {false};
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      boolean isWhole =
          new TableFile(channel, channel.size())
              .areBlocks(block -> {
                any[0] |= isCompressed(block);
                return true;
              });
      return isWhole && any[0];
    } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException e) {
      return false;
    }
  }

  /**
   * Returns whether the table is whole and all of its data blocks fulfil the condition. If the
   * index block is compressed, only that one is tested.
   */
  private boolean areBlocks(Predicate<ByteBuffer> condition) throws IOException {
    ByteBuffer index = index();
    return isCompressed(index) ? condition.test(index) : areBlocks(index, condition);
  }

  /**
   * Returns the block that says where the others are.
   *
   * @throws IllegalArgumentException if it is altered, or no table ends here
   */
  public ByteBuffer index() throws IOException {
    ByteBuffer footer = footer();
    ByteBuffer metaIndex = readBlock(footer);
    ByteBuffer index = readBlock(footer);
    if (!isIntact(metaIndex) || !isIntact(index)) {
      throw new IllegalArgumentException("the index of the table is damaged");
    }
    return index;
  }

  /**
   * Returns the entries that the index would have, from the blocks themselves. A block ends where
   * the checksum of its bytes follows them. This reads the whole table.
   *
   * @param lastKey of the table, which ends the last block
   * @throws IllegalArgumentException if a block is altered or missing, too
   */
  public List<Entry> indexFromBlocks(ByteBuffer lastKey) throws IOException {
    ByteBuffer bytes = read(0, end);
    List<Entry> index = new ArrayList<>();
    CRC32C crc = new CRC32C();
    int begin = 0;
    for (int at = 0; at + BLOCK_TRAILER_BYTES <= bytes.limit(); at++) {
      crc.update(bytes.get(at));
      if (bytes.get(at) == UNCOMPRESSED
          && bytes.getInt(at + 1) == LogFile.mask((int) crc.getValue())) {
        ByteBuffer block = bytes.slice(begin, at - begin + BLOCK_TRAILER_BYTES);
        List<Entry> entries = entries(block.order(ByteOrder.LITTLE_ENDIAN));
        byte[] key = entries.get(entries.size() - 1).key();
        ByteBuffer handle = ByteBuffer.allocate(2 * Varints.BYTES_MOST);
        Varints.put(handle, begin);
        Varints.put(handle, at - begin);
        index.add(new Entry(key, handle.flip()));
        if (lastKey.equals(ByteBuffer.wrap(key))) {
          return index;
        }
        begin = at + BLOCK_TRAILER_BYTES;
        at = begin - 1;
        crc.reset();
      }
    }
    throw new IllegalArgumentException("the index and a block of the table are damaged");
  }

  /** Reads the block whose place and length come next. */
  public ByteBuffer readBlock(ByteBuffer handle) throws IOException {
    return read(Varints.get(handle), Varints.get(handle) + BLOCK_TRAILER_BYTES);
  }

  /** Returns whether the first key is this one, or cannot be seen, as its block is compressed. */
  private boolean beginsWith(ByteBuffer index, ByteBuffer key) throws IOException {
    nextHandle(index);
    long at = Varints.get(index);
    if (read(at + Varints.get(index), 1).get() != UNCOMPRESSED) {
      return true;
    }
    ByteBuffer entry = read(at, Math.min(end - at, 3 * Varints.BYTES_MOST + key.remaining()));
    Varints.get(entry); // bytes shared with the previous key: none
    long keyBytes = Varints.get(entry);
    Varints.get(entry); // bytes of the value
    return keyBytes == key.remaining()
        && entry.slice(entry.position(), key.remaining()).equals(key);
  }

  private boolean areBlocks(ByteBuffer index, Predicate<ByteBuffer> condition) throws IOException {
    limitToEntries(index);
    while (index.hasRemaining()) {
      int next = nextHandle(index);
      if (!condition.test(readBlock(index))) {
        return false;
      }
      index.position(next); // org.iq80.leveldb pads values
    }
    return true;
  }

  /** Goes to the next place and length of a block, and returns where the entry behind it begins. */
  private static int nextHandle(ByteBuffer index) {
    Varints.get(index); // bytes shared with the previous key
    long keyBytes = Varints.get(index);
    long valueBytes = Varints.get(index);
    index.position(index.position() + (int) keyBytes);
    return index.position() + (int) valueBytes;
  }

  private static boolean isIntact(ByteBuffer block) {
    CRC32C crc = new CRC32C();
    crc.update(block.slice(0, block.limit() - Integer.BYTES));
    return block.getInt(block.limit() - Integer.BYTES) == LogFile.mask((int) crc.getValue());
  }

  private static boolean isCompressed(ByteBuffer block) {
    return block.get(block.limit() - BLOCK_TRAILER_BYTES) != UNCOMPRESSED;
  }

  private static void limitToEntries(ByteBuffer block) {
    int end = block.limit() - BLOCK_TRAILER_BYTES;
    int restarts = block.getInt(end - Integer.BYTES);
    block.limit(end - Integer.BYTES * (restarts + 1));
  }

  private ByteBuffer read(long at, long length) throws IOException {
    if (at < 0 || length < 0 || length > channel.size() - at) {
      throw new IllegalArgumentException("a block lies outside the file");
    }
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(length));
    while (bytes.hasRemaining() && channel.read(bytes, at + bytes.position()) > 0) {}
    return bytes.flip().order(ByteOrder.LITTLE_ENDIAN);
  }
}
