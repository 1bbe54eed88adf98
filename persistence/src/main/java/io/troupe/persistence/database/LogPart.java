package io.troupe.persistence.database;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One file of a log, whose entries are found by their keys. An index in memory tells where each
 * value stands in the file.
 *
 * <p>Threads: one adds entries, any read.
 */
public final class LogPart {
  private static final int DELETED = -1;
  private static final long BYTES_AT_ONCE = 1 << 20;

  /** Chooses the values that are passed on. */
  @FunctionalInterface
  public interface Filter {
    Filter ALL = (_, _) -> true;

    /**
     * Returns whether the value of a key is needed.
     *
     * @param value reads it from the file, unverified
     */
    boolean keeps(byte[] key, Supplier<byte[]> value);
  }

  /** Takes entries from the log. */
  public interface Receiver {
    /**
     * Takes some entries.
     *
     * @param last number of the last entry that was passed on or left out so far
     */
    void accept(Puts entries, long last);
  }

  private final long first;
  private final Path path;
  private final RandomAccessFile file;
  private final LogIndex index = new LogIndex();

  /** The entries of the index with which a record ends. */
  private final BitSet recordEnds = new BitSet();

  /** The number in the log of the index's first entry. A start skips what LevelDB has. */
  private volatile long firstIndexed;

  private int users = 1;

  private LogPart(long first, Path path, RandomAccessFile file) {
    this.first = first;
    this.path = path;
    this.file = file;
  }

  /**
   * Opens a file to read from it. It is closed by {@link #release}.
   *
   * @param first number of its first entry
   */
  public static LogPart open(long first, Path path) throws IOException {
    // A FileChannel would be closed for all readers when the thread of one of them is interrupted.
    return new LogPart(first, path, new RandomAccessFile(path.toFile(), "r"));
  }

  /** Returns the number of the first entry. */
  public long first() {
    return first;
  }

  public Path path() {
    return path;
  }

  /** Adds the entries of a record, the first of which has the given number. */
  void add(long recordAt, long firstNumber, List<Puts> record) {
    firstIndexed = firstNumber - index.size();
    long end = LogFile.BATCH_HEADER_BYTES;
    for (Puts puts : record) {
      for (int i = 0; i < puts.size(); i++) {
        end += puts.logBytes(i);
        long at = LogFile.placeOf(recordAt, end - puts.valueBytes(i));
        index.add(puts.key(i), Math.toIntExact(at), puts.deletes(i) ? DELETED : puts.valueBytes(i));
      }
    }
    recordEnds.set(Math.max(0, index.size() - 1));
  }

  /**
   * Passes entries on, in the order in which they were added, after verifying their values. The
   * receiver gets whole records, and about a megabyte at once. Nobody may add entries any more.
   */
  public void passOn(Filter filter, Receiver receiver) {
    Entries reader = new Entries(LogIndex.NONE);
    Puts some = new Puts();
    int size = index.size();
    for (int entry = 0; entry < size; entry++) {
      byte[] key = reader.goTo(entry);
      if (index.valueBytes(entry) == DELETED) {
        some.delete(key);
      } else if (filter.keeps(key, reader::read)) {
        byte[] value = reader.read();
        CheckedValue.requireSound(key, value);
        some.put(key, value);
      }
      if (entry == size - 1 || (recordEnds.get(entry) && some.bytes() >= BYTES_AT_ONCE)) {
        receiver.accept(some, firstIndexed + entry);
        some = new Puts();
      }
    }
  }

  /** Adds one who reads from the file, and so keeps it open. */
  synchronized void retain() {
    users++;
  }

  /**
   * Takes one away who has read from the file. When nobody is left, the file is closed and its
   * index is freed.
   */
  public synchronized void release() {
    users--;
    if (users == 0) {
      index.clear();
      try {
        file.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Returns whether anybody reads from the file. */
  public synchronized boolean isInUse() {
    return users > 0;
  }

  /**
   * Returns the entries up to a number, from the first key on that is not before the one that is
   * sought.
   */
  Cursor.Source entries(long last) {
    int newest = index.size() - 1; // before firstIndexed is read, which is set before any entry
    return new Entries(Math.clamp(last - firstIndexed, LogIndex.NONE, newest));
  }

  private final class Entries implements Cursor.Source {
    private final int newest;
    private int current = LogIndex.NONE;
    private byte @Nullable [] currentKey;
    private byte[] block = {};
    private long blockAt = -1;
    private int reads;

    private Entries(int newest) {
      this.newest = newest;
    }

    @Override
    public void seek(byte[] key) {
      goToFound(index.atOrAfter(key, newest));
    }

    @Override
    public void next() {
      if (currentKey != null) {
        goToFound(index.after(currentKey, newest));
      }
    }

    private void goToFound(int entry) {
      currentKey = entry == LogIndex.NONE ? null : goTo(entry);
    }

    /** Goes to an entry, and returns its key. */
    private byte[] goTo(int entry) {
      current = entry;
      return index.key(entry);
    }

    @Override
    public byte @Nullable [] key() {
      return currentKey;
    }

    @Override
    public byte @Nullable [] value() {
      return currentKey == null || index.valueBytes(current) == DELETED ? null : read();
    }

    /** Reads the value, and skips the headers of fragments that are in it. */
    private byte[] read() {
      byte[] value = new byte[index.valueBytes(current)];
      long place = index.valueAt(current);
      int done = 0;
      while (done < value.length) {
        int inBlock = (int) (place % LogFile.BLOCK_BYTES);
        int count = Math.min(value.length - done, LogFile.BLOCK_BYTES - inBlock);
        if (reads > 0 && count < LogFile.BLOCK_BYTES / 2) {
          System.arraycopy(block(place - inBlock), inBlock, value, done, count);
        } else {
          readFully(place, value, done, count);
        }
        done += count;
        place += count + LogFile.HEADER_BYTES;
      }
      reads++;
      return value;
    }

    /** Returns the block of the file at a place. Small values that are read one by one share it. */
    private byte[] block(long at) {
      if (at != blockAt) {
        block = new byte[LogFile.BLOCK_BYTES];
        blockAt = at;
        readFully(at, block, 0, block.length);
      }
      return block;
    }
  }

  /** Reads some bytes, as far as the file has them. */
  private void readFully(long place, byte[] to, int from, int length) {
    try {
      synchronized (file) {
        file.seek(place);
        int done = 0;
        int count = 0;
        while (done < length && count >= 0) {
          count = file.read(to, from + done, length - done);
          done += Math.max(0, count);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(path + " cannot be read", e);
    }
  }
}
