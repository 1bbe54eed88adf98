package io.troupe.persistence.upgrade;

import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.database.TableFile;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one LevelDB table whose keys have a prefix, in order. It reads only the blocks
 * that may have such keys, and no file before the first call of {@link #advance}. Not thread-safe.
 */
final class TableEntries {
  /** By key, and for each key the newest write first. */
  static final Comparator<TableEntries> ORDER =
      Comparator.comparing(TableEntries::key, Arrays::compareUnsigned)
          .thenComparing(Comparator.comparingLong(TableEntries::write).reversed());

  private final Path file;
  private final Manifest.Table table;
  private final byte[] prefix;
  private final ArrayDeque<ByteBuffer> blocks = new ArrayDeque<>();
  private final ArrayDeque<TableFile.Entry> entries = new ArrayDeque<>();
  private @Nullable ByteBuffer firstBlock;
  private boolean isOpen;
  private boolean hasDamagedIndex;
  private TableFile.Entry current;

  /** Until it is open, it stands before all its entries. */
  TableEntries(Path file, Manifest.Table table, byte[] prefix) {
    this.file = file;
    this.table = table;
    this.prefix = prefix;
    byte[] first = new byte[table.firstKey().remaining()];
    table.firstKey().get(0, first);
    this.current = new TableFile.Entry(first, ByteBuffer.allocate(0));
  }

  /** Compares a key with all keys that have a prefix: 0 if it is one of them. */
  static int compareWithPrefix(byte[] key, byte[] prefix) {
    int length = Math.min(key.length, prefix.length);
    return Arrays.compareUnsigned(key, 0, length, prefix, 0, prefix.length);
  }

  /** Returns whether it stands at an entry, which it does once {@link #advance} has said so. */
  boolean isOpen() {
    return isOpen;
  }

  /** Returns whether the blocks had to be found without the index, which no engine can do. */
  boolean hasDamagedIndex() {
    return hasDamagedIndex;
  }

  byte[] key() {
    return keyOf(current);
  }

  ByteBuffer value() {
    return current.value();
  }

  boolean isDeletion() {
    return (byte) suffix() == TableFile.DELETION;
  }

  /** Returns the number that LevelDB gave to the write. */
  private long write() {
    return suffix() >>> Byte.SIZE;
  }

  private long suffix() {
    byte[] key = current.key();
    return ByteBuffer.wrap(key).order(ByteOrder.LITTLE_ENDIAN).getLong(key.length - Long.BYTES);
  }

  private static byte[] keyOf(TableFile.Entry entry) {
    return Manifest.Table.asWritten(ByteBuffer.wrap(entry.key()));
  }

  /**
   * Goes to the next entry, and returns whether there is one.
   *
   * @throws io.troupe.persistence.JournalException.Damaged if a block that it needs is altered
   */
  boolean advance() throws IOException {
    while (entries.isEmpty() && (!isOpen || !blocks.isEmpty())) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
        TableFile found = new TableFile(channel, Math.min(channel.size(), table.bytes()));
        if (isOpen) {
          readBlock(found);
        } else {
          readIndex(found);
        }
      } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException e) {
        throw JournalDamage.of(file, "is damaged");
      }
    }
    if (entries.isEmpty()) {
      return false;
    }
    current = entries.remove();
    return true;
  }

  /** A key of the index is at or after the last key of its block, and before the next block. */
  private void readIndex(TableFile found) throws IOException {
    List<TableFile.Entry> index;
    try {
      index = TableFile.entries(found.index());
    } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException e) {
      index = found.indexFromBlocks(table.lastKey());
      hasDamagedIndex = true;
    }
    firstBlock = index.get(0).value();
    for (TableFile.Entry block : index) {
      int place = compareWithPrefix(keyOf(block), prefix);
      if (place >= 0) {
        blocks.add(block.value());
      }
      if (place > 0) {
        break;
      }
    }
    isOpen = true;
  }

  private void readBlock(TableFile found) throws IOException {
    ByteBuffer handle = blocks.remove();
    List<TableFile.Entry> all = TableFile.entries(found.readBlock(handle.duplicate()));
    if (handle.equals(firstBlock) && !ByteBuffer.wrap(all.get(0).key()).equals(table.firstKey())) {
      throw JournalDamage.of(file, "was replaced by another table");
    }
    all.stream().filter(it -> compareWithPrefix(keyOf(it), prefix) == 0).forEach(entries::add);
  }
}
