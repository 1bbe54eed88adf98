package io.troupe.persistence.database;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest entries of a journal, which only its log has. They go to LevelDB when the file of the
 * log that they are in is old.
 *
 * <p>Threads: any may read. One adds entries, and one takes the oldest away.
 */
public final class RecentEntries {
  private List<LogPart> newestFirst = List.of();
  private long last;

  /** Begins the next file of the log. */
  public synchronized void begin(LogPart part) {
    List<LogPart> more = new ArrayList<>(newestFirst.size() + 1);
    more.add(part);
    more.addAll(newestFirst);
    newestFirst = List.copyOf(more);
  }

  /**
   * Adds the entries of a record to the newest file. They can be read, all at once, when this
   * returns.
   *
   * @param recordAt where the record begins in the file
   * @param first number of its first entry
   */
  public void add(long recordAt, long first, List<Puts> record) {
    newest().add(recordAt, first, record);
    long number = first;
    for (Puts puts : record) {
      number += puts.size();
    }
    passTo(number - 1);
  }

  /** Notes the number of the log's newest entry, which LevelDB may have already. */
  public synchronized void passTo(long number) {
    last = number;
  }

  private synchronized LogPart newest() {
    return newestFirst.get(0);
  }

  /** Returns the number of the newest entry, or 0 if there never was one. */
  public synchronized long last() {
    return last;
  }

  /** Returns how many files there are. */
  public synchronized int files() {
    return newestFirst.size();
  }

  /** Returns the oldest file. There must be one. */
  public synchronized LogPart oldest() {
    return newestFirst.get(newestFirst.size() - 1);
  }

  /** Takes the oldest file away, when LevelDB has all of its entries that are left. */
  public synchronized void removeOldest() {
    LogPart oldest = oldest();
    newestFirst = newestFirst.subList(0, newestFirst.size() - 1);
    oldest.release();
  }

  /** The entries of one moment. Its files stay open until it is closed. */
  record View(List<LogPart> newestFirst, long last) implements AutoCloseable {
    /** Returns the entries of each file, those of the newest first. */
    List<Cursor.Source> sources() {
      List<Cursor.Source> sources = new ArrayList<>(newestFirst.size() + 1);
      newestFirst.forEach(part -> sources.add(part.entries(last)));
      return sources;
    }

    /** Returns a source that stands at the newest entry of a key, or null if there is none. */
    Cursor.@Nullable Source find(byte[] key) {
      for (LogPart part : newestFirst) {
        Cursor.Source source = part.entries(last);
        source.seek(key);
        if (Arrays.equals(source.key(), key)) {
          return source;
        }
      }
      return null;
    }

    @Override
    public void close() {
      newestFirst.forEach(LogPart::release);
    }
  }

  /** Returns the entries as they are now. LevelDB has all that came before them. */
  synchronized View view() {
    newestFirst.forEach(LogPart::retain);
    return new View(newestFirst, last);
  }

  /** Closes the files. */
  synchronized void close() {
    newestFirst.forEach(LogPart::release);
    newestFirst = List.of();
  }
}
