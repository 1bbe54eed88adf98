package io.troupe.persistence.database;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/**
 * An ordered store of keys and values, for a state that can be rebuilt from a log, such as that of
 * a replicated group. It syncs nothing by itself and has no log. Instead it tells which of its
 * changes would survive a crash.
 *
 * <p>After a crash the database holds all changes up to some moment, and none behind it. So the
 * user of this class writes into each batch how far its log was applied, and after a start applies
 * what follows.
 *
 * <p>Keys whose first byte has the high bit set lie in files of their own, which are not merged
 * again and again. They suit values of some kilobytes that are written once, in ascending order
 * under the first four bytes of their keys, and that are found by {@link #seekEach} or by scans.
 *
 * <p>A call throws {@link io.troupe.persistence.JournalException.Damaged} if a file is missing or
 * altered, and {@link io.troupe.persistence.JournalException.Unavailable} or an {@link IOException}
 * if the disk fails or the database is closed. After the disk has failed, close the database and
 * open it again: it is then as after a crash.
 *
 * <p>Threads: any. Reads see all writes that have returned.
 */
public interface StateDatabase extends AutoCloseable {
  /** Changes that are made together or not at all. Not thread-safe. */
  final class Changes {
    /** About how many bytes an entry takes beyond its key and value. */
    private static final int ENTRY_BYTES = 20;

    private final List<byte[]> keys = new ArrayList<>();
    private final List<Optional<byte[]>> values = new ArrayList<>();
    private long bytes;

    /** Sets a value; neither array may be changed afterwards. */
    public Changes put(byte[] key, byte[] value) {
      bytes += value.length;
      return add(key, Optional.of(value));
    }

    /** Deletes a value, if there is one. */
    public Changes delete(byte[] key) {
      return add(key, Optional.empty());
    }

    private Changes add(byte[] key, Optional<byte[]> value) {
      if (key.length == 0) {
        throw new IllegalArgumentException("a key must have at least one byte");
      }
      keys.add(key);
      values.add(value);
      bytes += key.length + ENTRY_BYTES;
      return this;
    }

    /** Passes on each change, in order: a key, and its value or nothing if it is deleted. */
    public void forEach(BiConsumer<byte[], Optional<byte[]>> consumer) {
      for (int i = 0; i < keys.size(); i++) {
        consumer.accept(keys.get(i), values.get(i));
      }
    }

    /** Returns about how many bytes they take. */
    public long bytes() {
      return bytes;
    }
  }

  /** Takes the entries of a scan, in the order of their keys as unsigned bytes. */
  @FunctionalInterface
  interface Visitor {
    /** Returns whether to go on. */
    boolean visit(byte[] key, ByteBuffer value);
  }

  /** Takes the entries that a series of seeks finds. */
  @FunctionalInterface
  interface Seeker {
    /** Returns the next key to seek, which must be behind this one; empty to end the series. */
    Optional<byte[]> visit(byte[] key, ByteBuffer value);
  }

  /** Makes the changes. They can be read when this returns, and survive a crash later. */
  void write(Changes changes);

  /**
   * Replaces all entries of a range, by writing finished tables. Nobody else may write to the range
   * meanwhile.
   *
   * <p>This is not atomic: readers, a failure or a crash may meet old and new entries, and gaps.
   * But a crash leaves nothing of it without all earlier changes, and no later change without all
   * of it. So delete a key before, and write that key afterwards: the range is whole if it is
   * there.
   *
   * @param to the first key behind the range
   * @param entries may write to other ranges while they are read
   * @throws IllegalArgumentException if a key is out of order, or outside the range
   * @throws IOException also if the entries throw it
   */
  void replace(byte[] from, byte[] to, SortedEntries entries) throws IOException;

  /** Returns about how many bytes the due compactions have to write. */
  default long compactionDebtBytes() {
    return 0;
  }

  /**
   * Returns whether the engine puts off a merge, because the disk has too little room for it. Ask
   * each second or so: the engine may learn of new room only then.
   */
  default boolean isWaitingForRoom() {
    return false;
  }

  /**
   * Asks that the space of deleted entries between two keys, both included, is given back. Returns
   * at once: the work begins within seconds, and rewrites the live entries of the range. Requests
   * that wait are merged. They are forgotten when the database is closed.
   */
  default void compact(byte[] from, byte[] to) {}

  /**
   * Completes when no file holds a key or a value that was deleted under these prefixes before this
   * call. That rewrites their live entries, and waits while anything is {@linkplain #freeze
   * frozen}.
   *
   * @param prefixes each is shorter than its keys, none of which goes on with the byte 255
   */
  default CompletionStage<Void> scrub(List<byte[]> prefixes) {
    return CompletableFuture.allOf();
  }

  /**
   * Returns about how many bytes of files hold the entries between two keys, deleted ones included;
   * 0 if that is not known.
   */
  default long approximateBytes(byte[] from, byte[] to) {
    return 0;
  }

  /** Returns the value of a key, or empty if there is none. */
  Optional<ByteBuffer> get(byte[] key);

  /** Passes the entries from a key on to the visitor, until it has enough. */
  void scan(byte[] from, Visitor visitor);

  /** Does the same up to the first key without a prefix, whose value may then stay unread. */
  default void scan(byte[] from, byte[] prefix, Visitor visitor) {
    scan(
        from,
        (key, value) ->
            key.length >= prefix.length
                && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length)
                && visitor.visit(key, value));
  }

  /**
   * Passes on the first entry at or after a key, and then that of each key that the seeker returns.
   * Ends if there is no such entry. Costs less than a scan for each key.
   */
  default void seekEach(byte[] first, Seeker seeker) {
    seekByScans(this::scan, first, seeker);
  }

  private static void seekByScans(BiConsumer<byte[], Visitor> scan, byte[] first, Seeker seeker) {
    ArrayDeque<byte[]> next = new ArrayDeque<>(List.of(first));
    while (!next.isEmpty()) {
      scan.accept(
          next.remove(),
          (key, value) -> {
            seeker.visit(key, value).ifPresent(next::add);
            return false;
          });
    }
  }

  /** Returns all entries as they are now. Close it: it keeps the space of deleted entries. */
  Frozen freeze();

  /** All entries of one moment, for one reader. */
  interface Frozen extends AutoCloseable {
    /** Passes the entries from a key on to the visitor, until it has enough. */
    void scan(byte[] from, Visitor visitor);

    /** Returns the value of a key, or empty if there is none. */
    default Optional<ByteBuffer> get(byte[] key) {
      List<ByteBuffer> found = new ArrayList<>(1);
      scan(key, (first, value) -> Arrays.equals(first, key) && !found.add(value));
      return found.stream().findAny();
    }

    /** See {@link StateDatabase#seekEach}. */
    default void seekEach(byte[] first, Seeker seeker) {
      seekByScans(this::scan, first, seeker);
    }

    @Override
    void close();
  }

  /**
   * Verifies the next of the files that the database had when this round of calls began. For one
   * thread at a time.
   *
   * @return how many bytes were read; 0 if the round is over, and the next call begins another
   * @throws io.troupe.persistence.JournalException.Damaged naming the file
   * @throws IOException if a file cannot be read; the next call goes on behind it
   */
  default long verifyNext() throws IOException {
    return 0;
  }

  /**
   * Returns a file that the next opening needs, and that is missing. It may be a file that a merge
   * has just replaced, so ask twice. Each call looks at the next thousand tables.
   */
  default Optional<Path> missingFile() throws IOException {
    return Optional.empty();
  }

  /** Returns a mark for {@link #isDurable}, which stands for all changes made before this call. */
  long mark() throws IOException;

  /**
   * Returns whether all changes before a mark would survive a crash. They will some seconds after
   * the first question and after the due compactions, if this is asked again and again.
   */
  boolean isDurable(long mark) throws IOException;

  /**
   * Has the changes before a mark become durable as soon as the disk allows, if {@link #isDurable}
   * is asked again and again. Returns at once. Each call may cost a small table, so use it only
   * while somebody waits.
   */
  default void hurry(long mark) {}

  @Override
  void close();
}
