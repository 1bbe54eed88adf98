package io.troupe.persistence.store;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.commit.BackgroundThread;
import io.troupe.persistence.commit.GroupCommit;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.Puts;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.Await;
import scala.concurrent.duration.Duration;

/**
 * Frees the space of deleted events in the background. What a stop interrupts goes on at the next
 * start.
 *
 * <p>It must keep up with many busy streams, or LevelDB gets their events before they are purged.
 * So it does not wait for each commit, but only when it has taken a small share of the queue.
 */
final class DeletedEventsPurge {
  private static final Logger LOG = LoggerFactory.getLogger(DeletedEventsPurge.class);
  private static final int CHUNK_KEYS = 256;
  private static final double MAX_SHARE_OF_QUEUE = 0.02;

  private final Database database;
  private final GroupCommit commits;
  private final BackgroundThread thread = new BackgroundThread("troupe-journal-purge");

  /** The number up to which each stream is to be purged. A round is due while there is any. */
  private final Map<Long, Long> waiting = new LinkedHashMap<>();

  private double shareOfQueue;
  private volatile boolean closed;

  DeletedEventsPurge(Database database, GroupCommit commits) {
    this.database = database;
    this.commits = commits;
  }

  /** Resumes what an earlier stop has interrupted, then serves {@link #submit}. */
  void start() {
    thread.execute(this::resume);
  }

  /** Purges a stream up to and including a sequence number. */
  void submit(long stream, long deletedTo) {
    synchronized (waiting) {
      boolean isDue = !waiting.isEmpty();
      waiting.merge(stream, deletedTo, Math::max);
      if (isDue) {
        return;
      }
    }
    try {
      thread.execute(this::purgeWaiting);
    } catch (RejectedExecutionException e) {
      LOG.debug("The events of stream {} are purged after the next start", stream);
    }
  }

  /** Returns when all that was submitted before is purged, and that is durable. */
  void await() {
    thread.await(() -> {}); // resuming submits more
    thread.await(this::awaitCommits);
  }

  /** Leaves what is not queued to the next start, and waits for the thread. */
  void close() {
    closed = true;
    thread.close();
  }

  private void resume() {
    unlessStopped(() ->
        database.scan(
            Keys.firstDeleted(),
            (key, value) -> {
              if (closed || !Keys.isDeleted(key)) {
                return false;
              }
              long deletedTo = CheckedValue.number(key, value, 0);
              if (purgedTo(Keys.streamOf(key)) < deletedTo) {
                submit(Keys.streamOf(key), deletedTo);
              }
              return true;
            }));
  }

  /** Purges all streams that wait now. */
  private void purgeWaiting() {
    Map<Long, Long> round;
    synchronized (waiting) {
      round = new LinkedHashMap<>(waiting);
      waiting.clear();
    }
    unlessStopped(() -> {
      awaitCommits(); // what is deleted, and how far the last round came, may not be readable
      round.forEach((stream, deletedTo) -> unlessStopped(() -> purge(stream, deletedTo)));
    });
  }

  /** Commits are durable in their order, so the last one says that all are. */
  private void purge(long stream, long deletedTo) {
    long next = purgedTo(stream) + 1;
    while (!closed && next <= deletedTo) {
      Chunk chunk = chunk(stream, next, deletedTo);
      next = isFull(chunk.deletes()) ? chunk.next() : deletedTo + 1;
      if (next > deletedTo) {
        chunk.deletes().putNumbers(Keys.purged(stream), deletedTo);
      }
      commit(chunk.deletes());
    }
  }

  private long purgedTo(long stream) {
    return database.number(Keys.purged(stream), 0);
  }

  /**
   * Some of the events to delete.
   *
   * @param next sequence number of the event behind them
   */
  private record Chunk(Puts deletes, long next) {}

  private Chunk chunk(long stream, long from, long deletedTo) {
    Puts deletes = new Puts();
    long[] next = {from};
    database.scanFlagsOfRun(
        Keys.event(stream, from),
        (key, flags) -> {
          if (!Keys.isEventOf(stream, key) || Keys.sequenceNrOf(key) > deletedTo) {
            return false;
          }
          next[0] = Keys.sequenceNrOf(key) + 1;
          deletes.delete(key);
          if (EventRecord.isTagged(flags)) {
            deleteTags(key, deletes);
          }
          return !isFull(deletes) && next[0] <= deletedTo;
        });
    return new Chunk(deletes, next[0]);
  }

  /** Returns whether a chunk ends here. It must fit into the queue, however short that is. */
  private boolean isFull(Puts deletes) {
    return deletes.size() >= CHUNK_KEYS || commits.shareOf(deletes) >= MAX_SHARE_OF_QUEUE;
  }

  private void deleteTags(byte[] key, Puts deletes) {
    byte[] value =
        Objects.requireNonNull(database.get(key), "an event vanished before it was purged");
    EventRecord event = EventRecord.decode(key, value);
    event.tags().forEach(tag -> deletes.delete(Keys.tagged(tag, event.offset())));
  }

  private void commit(Puts puts) {
    while (!closed) {
      try {
        commits.append(puts);
        shareOfQueue += commits.shareOf(puts);
        if (shareOfQueue >= MAX_SHARE_OF_QUEUE) {
          awaitCommits();
        }
        return;
      } catch (JournalException.Overloaded e) {
        awaitCommits();
      }
    }
  }

  private void awaitCommits() {
    shareOfQueue = 0;
    try {
      Await.result(commits.pending(), Duration.Inf());
    } catch (InterruptedException | TimeoutException e) {
      throw new IllegalStateException("the thread that purges deleted events was interrupted", e);
    }
  }

  private void unlessStopped(Runnable work) {
    if (closed) {
      return;
    }
    try {
      work.run();
    } catch (JournalException.Unavailable e) {
      LOG.debug("The purge of deleted events stops, because the journal is unavailable", e);
    } catch (RuntimeException e) {
      LOG.error("Could not free the disk space of deleted events", e);
    }
  }
}
