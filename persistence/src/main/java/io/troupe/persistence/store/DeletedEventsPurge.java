package io.troupe.persistence.store;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.commit.BackgroundThread;
import io.troupe.persistence.commit.RangeDeletions;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.LogPart;
import io.troupe.persistence.database.Puts;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the space of deleted events. A deletion is one entry of the commit log, {@link
 * Keys#deleted}, however many events it covers.
 *
 * <p>Events that are deleted while they are in the log are left out when their file is moved. Those
 * that LevelDB has got before are removed from it in the background, once no power loss can take
 * the deletion: when a synced log has it, or else LevelDB. The log knows nothing of that work.
 * LevelDB notes how far it is, under {@link Keys#purged}, so what a stop or a crash has undone is
 * done again after the next start.
 */
final class DeletedEventsPurge implements RangeDeletions {
  private static final Logger LOG = LoggerFactory.getLogger(DeletedEventsPurge.class);
  private static final int CHUNK_KEYS = 1_024;

  /** A write to a LevelDB that hangs never returns. */
  private static final Duration TIME_TO_CLOSE = Duration.ofSeconds(1);

  private final boolean isLogSynced;

  private final BackgroundThread thread = new BackgroundThread("troupe-journal-purge");

  /** The number up to which each stream is to be purged. */
  private final Map<Long, Long> waiting = new ConcurrentHashMap<>();

  /** Whether a round is queued. It is set until the start, which queues the first round. */
  private final AtomicBoolean isDue = new AtomicBoolean(true);

  private volatile @Nullable StoreDirectory directory;
  private volatile boolean closed;
  private boolean hasResumed;

  DeletedEventsPurge(boolean isLogSynced) {
    this.isLogSynced = isLogSynced;
  }

  /** Starts to work on the directory that was opened with this purge. */
  void start(StoreDirectory opened) {
    directory = opened;
    thread.execute(this::runRound);
  }

  @Override
  public LogPart.Filter survivors(Database database) {
    Map<Long, Long> deletedTo = new HashMap<>();
    return (key, value) -> {
      boolean isEvent = Keys.isEvent(key);
      if (!isEvent && !Keys.isTagged(key)) {
        return true;
      }
      byte[] tag = isEvent ? null : value.get();
      long stream = isEvent ? Keys.streamOf(key) : CheckedValue.number(key, tag, 0);
      long sequenceNr = isEvent ? Keys.sequenceNrOf(key) : CheckedValue.number(key, tag, 1);
      return sequenceNr > deletedTo.computeIfAbsent(stream, it -> deletedInLog(database, it));
    };
  }

  /** A deletion follows its events, so LevelDB has none that covers an event of the log. */
  private static long deletedInLog(Database database, long stream) {
    byte[] key = Keys.deleted(stream);
    return CheckedValue.number(key, database.getRecent(key), 0);
  }

  @Override
  public void moved(Puts entries) {
    entries.forEachValue(Keys::isDeleted, this::submit);
    askForRound();
  }

  /** The log has acknowledged a deletion. */
  void logged(long stream, long deletedTo) {
    if (isLogSynced) {
      waiting.merge(stream, deletedTo, Math::max);
      askForRound();
    }
  }

  private void askForRound() {
    if (!waiting.isEmpty() && !isDue.getAndSet(true)) {
      try {
        thread.execute(this::runRound);
      } catch (RejectedExecutionException e) {
        LOG.debug("Deleted events are purged after the next start");
      }
    }
  }

  private void submit(byte[] key, byte[] deletion) {
    waiting.merge(Keys.streamOf(key), CheckedValue.number(key, deletion, 0), Math::max);
  }

  /** Returns when LevelDB has no event that one of its deletions covers, or throws. */
  void await() {
    thread.await(this::purgeWaiting);
  }

  /** Leaves the rest to the next start. */
  void close() {
    closed = true;
    thread.closeWithin(TIME_TO_CLOSE);
  }

  private void runRound() {
    isDue.set(false);
    try {
      purgeWaiting();
    } catch (JournalException.Unavailable e) {
      LOG.debug("The purge of deleted events pauses, because the journal is unavailable", e);
    } catch (RuntimeException e) {
      LOG.error("Could not free the disk space of deleted events", e);
    }
  }

  /** A damaged stream does not keep the others from being purged. */
  private void purgeWaiting() {
    StoreDirectory files = Objects.requireNonNull(directory);
    if (!hasResumed) {
      resume(files.database());
      hasResumed = true;
    }
    JournalException.Damaged damage = null;
    for (long stream : List.copyOf(waiting.keySet())) {
      long deletedTo = Objects.requireNonNull(waiting.remove(stream));
      try {
        purge(files, stream, deletedTo);
      } catch (RuntimeException e) {
        waiting.merge(stream, deletedTo, Math::max);
        if (!(e instanceof JournalException.Damaged damaged)) {
          throw e;
        }
        damage = damaged;
      }
    }
    if (damage != null) {
      throw damage;
    }
  }

  private void resume(Database database) {
    Database.Visitor visitor =
        (key, value) -> {
          requireOpen();
          if (!Keys.isDeleted(key)) {
            return false;
          }
          if (purgedTo(database, Keys.streamOf(key)) < CheckedValue.number(key, value, 0)) {
            submit(key, value);
          }
          return true;
        };
    if (isLogSynced) {
      database.scan(Keys.firstDeleted(), visitor);
    } else {
      database.scanStored(Keys.firstDeleted(), visitor);
    }
  }

  /** Until LevelDB has a deletion, it may still get events that the deletion covers. */
  private void purge(StoreDirectory files, long stream, long deletedTo) {
    Database database = files.database();
    long allStoredTo = deletedInLeveldb(database, stream);
    long done = purgedTo(database, stream);
    while (done < deletedTo) {
      requireOpen();
      Puts deletes = new Puts();
      long last = addChunk(database, stream, done + 1, deletedTo, deletes);
      long next =
          deletes.size() >= CHUNK_KEYS ? last : Math.max(last, Math.min(deletedTo, allStoredTo));
      if (next <= done) {
        return;
      }
      done = next;
      files.writeToDatabase(deletes.putNumbers(Keys.purged(stream), done));
    }
  }

  private static long deletedInLeveldb(Database database, long stream) {
    byte[] wanted = Keys.deleted(stream);
    long[] deletedTo = {0};
    database.scanStored(
        wanted,
        (key, value) -> {
          deletedTo[0] = Arrays.equals(key, wanted) ? CheckedValue.number(key, value, 0) : 0;
          return false;
        });
    return deletedTo[0];
  }

  private static long purgedTo(Database database, long stream) {
    return database.number(Keys.purged(stream), 0);
  }

  /**
   * Adds the deletions of some events and of their tags, and returns the last event's number, or 0.
   */
  private static long addChunk(Database database, long stream, long from, long to, Puts deletes) {
    long[] last = {0};
    database.scanStored(
        Keys.event(stream, from),
        (key, value) -> {
          if (!Keys.isEventOf(stream, key) || Keys.sequenceNrOf(key) > to) {
            return false;
          }
          deletes.delete(key);
          if (EventRecord.isTagged(CheckedValue.flags(value))) {
            EventRecord event = EventRecord.decode(key, value);
            event.tags().forEach(tag -> deletes.delete(Keys.tagged(tag, event.offset())));
          }
          last[0] = Keys.sequenceNrOf(key);
          return deletes.size() < CHUNK_KEYS && last[0] < to;
        });
    return last[0];
  }

  private void requireOpen() {
    if (closed) {
      throw new JournalException.Unavailable("the journal is being closed");
    }
  }
}
