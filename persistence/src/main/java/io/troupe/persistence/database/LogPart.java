package io.troupe.persistence.database;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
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

  /** Orders by keys as unsigned bytes, and the changes of one key from the newest to the oldest. */
  private static final Comparator<Change> ORDER =
      (one, other) -> {
        int keys = Arrays.compareUnsigned(one.key, other.key);
        return keys == 0 ? Long.compare(other.number, one.number) : keys;
      };

  /** An entry: a key, and where its new value stands in the file, unless the entry deletes it. */
  static final class Change {
    final byte[] key;
    final long number;
    private final long valueAt;
    private final int valueBytes;
    private final byte flags;
    private final boolean endsRecord;

    Change(byte[] key, long number, long valueAt, int valueBytes, int flags, boolean endsRecord) {
      this.key = key;
      this.number = number;
      this.valueAt = valueAt;
      this.valueBytes = valueBytes;
      this.flags = (byte) flags;
      this.endsRecord = endsRecord;
    }

    boolean deletes() {
      return valueBytes == DELETED;
    }

    /** Returns what is before all changes of a key up to the one with this number. */
    static Change before(byte[] key, long number) {
      return new Change(key, number, 0, DELETED, 0, false);
    }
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
  private final ConcurrentSkipListSet<Change> sorted = new ConcurrentSkipListSet<>(ORDER);
  private final List<Change> changes = new ArrayList<>();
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
    long end = LogFile.BATCH_HEADER_BYTES;
    long number = firstNumber;
    for (int i = 0; i < record.size(); i++) {
      Puts puts = record.get(i);
      for (int j = 0; j < puts.size(); j++) {
        end += puts.logBytes(j);
        int bytes = puts.deletes(j) ? DELETED : puts.valueBytes(j);
        long at = LogFile.placeOf(recordAt, end - Math.max(0, bytes));
        boolean endsRecord = i == record.size() - 1 && j == puts.size() - 1;
        Change change = new Change(puts.key(j), number, at, bytes, puts.flags(j), endsRecord);
        changes.add(change);
        sorted.add(change);
        number++;
      }
    }
  }

  /**
   * Passes entries on, in the order in which they were added, after verifying their values. The
   * receiver gets whole records, and about a megabyte at once. Nobody may add entries any more.
   *
   * @param isNeeded leaves entries out
   */
  void passOn(Predicate<Change> isNeeded, Receiver receiver) {
    Entries reader = new Entries(Long.MAX_VALUE);
    Puts some = new Puts();
    long last = 0;
    for (Change change : changes) {
      if (isNeeded.test(change)) {
        if (change.deletes()) {
          some.delete(change.key);
        } else {
          byte[] value = reader.read(change);
          CheckedValue.requireSound(change.key, value);
          some.put(change.key, value);
        }
      }
      last = change.number;
      if (change.endsRecord && some.bytes() >= BYTES_AT_ONCE) {
        receiver.accept(some, last);
        some = new Puts();
      }
    }
    if (last > 0) {
      receiver.accept(some, last);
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
      sorted.clear();
      changes.clear();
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
    return new Entries(last);
  }

  private final class Entries implements Cursor.Source {
    private final long last;
    private Iterator<Change> following = List.<Change>of().iterator();
    private @Nullable Change current;
    private byte[] block = {};
    private long blockAt = -1;
    private int reads;

    private Entries(long last) {
      this.last = last;
    }

    @Override
    public void seek(byte[] key) {
      following = sorted.tailSet(Change.before(key, last)).iterator();
      current = null;
      next();
    }

    @Override
    public void next() {
      byte[] passed = current == null ? null : current.key;
      Change found = null;
      while (found == null && following.hasNext()) {
        Change change = following.next();
        if (change.number <= last && !Arrays.equals(change.key, passed)) {
          found = change;
        }
      }
      current = found;
    }

    @Override
    public byte @Nullable [] key() {
      return current == null ? null : current.key;
    }

    @Override
    public byte @Nullable [] value() {
      Change change = current;
      return change == null || change.deletes() ? null : read(change);
    }

    @Override
    public int flags() {
      Change change = current;
      return change == null || change.deletes() ? Cursor.DELETED : change.flags;
    }

    /** Reads a value, and skips the headers of fragments that are in it. */
    private byte[] read(Change change) {
      byte[] value = new byte[change.valueBytes];
      long place = change.valueAt;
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
