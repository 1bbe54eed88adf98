package io.troupe.persistence.store;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.commit.BackgroundThread;
import io.troupe.persistence.commit.RangeDeletions;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.LogPart;
import io.troupe.persistence.database.Puts;
import java.util.HashMap;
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
 * that LevelDB has got before are removed from it in the background, once LevelDB has the deletion,
 * too. The log knows nothing of that work. LevelDB notes how far it is, under {@link Keys#purged},
 * so what a stop or a crash has undone is done again after the next start.
 */
final class DeletedEventsPurge implements RangeDeletions {
  private static final Logger LOG = LoggerFactory.getLogger(DeletedEventsPurge.class);
  private static final int CHUNK_KEYS = 1_024;

  private final BackgroundThread thread = new BackgroundThread("troupe-journal-purge");

  /** The number up to which each stream is to be purged. A stream stays until that is done. */
  private final Map<Long, Long> waiting = new ConcurrentHashMap<>();

  /** Whether a round is queued. It is set until the start, which queues the first round. */
  private final AtomicBoolean isDue = new AtomicBoolean(true);

  private volatile @Nullable StoreDirectory directory;
  private volatile boolean closed;
  private boolean hasResumed;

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

  /** Leaves the rest to the next start, and waits for the thread. */
  void close() {
    closed = true;
    thread.close();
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
    for (Map.Entry<Long, Long> next : Map.copyOf(waiting).entrySet()) {
      try {
        purge(files, next.getKey(), next.getValue());
        waiting.remove(next.getKey(), next.getValue());
      } catch (JournalException.Damaged e) {
        damage = e;
      }
    }
    if (damage != null) {
      throw damage;
    }
  }

  private void resume(Database database) {
    database.scanStored(
        Keys.firstDeleted(),
        (key, value) -> {
          requireOpen();
          if (!Keys.isDeleted(key)) {
            return false;
          }
          if (purgedTo(database, Keys.streamOf(key)) < CheckedValue.number(key, value, 0)) {
            submit(key, value);
          }
          return true;
        });
  }

  private void purge(StoreDirectory files, long stream, long deletedTo) {
    for (long done = purgedTo(files.database(), stream); done < deletedTo; ) {
      requireOpen();
      Puts deletes = new Puts();
      done = addChunk(files.database(), stream, done + 1, deletedTo, deletes);
      files.writeToDatabase(deletes.putNumbers(Keys.purged(stream), done));
    }
  }

  private static long purgedTo(Database database, long stream) {
    return database.number(Keys.purged(stream), 0);
  }

  /** Adds the deletions of some events and of their tags, and returns up to where they reach. */
  private static long addChunk(Database database, long stream, long from, long to, Puts deletes) {
    long[] last = {to};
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
          if (deletes.size() >= CHUNK_KEYS) {
            last[0] = Keys.sequenceNrOf(key);
          }
          return Keys.sequenceNrOf(key) < last[0];
        });
    return last[0];
  }

  private void requireOpen() {
    if (closed) {
      throw new JournalException.Unavailable("the journal is being closed");
    }
  }
}
