package io.troupe.persistence.store;

import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.commit.GroupCommit;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.NewDirectory;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.database.Puts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.dispatch.Futures;
import scala.concurrent.Await;
import scala.concurrent.Future;
import scala.concurrent.duration.Duration;

/**
 * Makes a journal of events from elsewhere: one stream after the other, each in order. The
 * directory gets its name when it is complete. An interruption leaves only {@code
 * DIRECTORY.importing}, which is marked as unfinished, and which the next attempt replaces.
 *
 * <p>Memory: as much as {@code max-queued-bytes} allows.
 */
public final class NewJournal {
  private static final int EVENTS_BETWEEN_SYNCS = 1_000;

  private final GroupCommit commits;
  private Future<Boolean> durable = Futures.successful(true);
  private Future<Boolean> earlier = durable;
  private long streams;
  private long events;
  private long states;

  private NewJournal(GroupCommit commits) {
    this.commits = commits;
  }

  /** Fills a new journal. */
  public interface Source<T> {
    T fill(NewJournal journal) throws IOException;
  }

  /**
   * Makes the journal, which is durable when this returns.
   *
   * @throws io.troupe.persistence.DataDirectoryException if there is something in the directory
   */
  public static <T> T make(Path directory, Source<T> source) throws IOException {
    NewDirectory made = NewDirectory.at(directory, ".importing");
    T result = fillOrDelete(made.making(), source);
    Files.delete(made.making().resolve(StoreDirectory.UNFINISHED));
    Directories.sync(made.making());
    made.finish();
    return result;
  }

  private static <T> T fillOrDelete(Path making, Source<T> source) throws IOException {
    try {
      return fill(making, source);
    } catch (Throwable e) {
      try {
        NewDirectory.clear(making);
      } catch (IOException left) {
        e.addSuppressed(left);
      }
      throw e;
    }
  }

  private static <T> T fill(Path making, Source<T> source) throws IOException {
    try (StoreDirectory store = StoreDirectory.open(JournalSettings.of(making))) {
      Files.createFile(making.resolve(StoreDirectory.UNFINISHED));
      GroupCommit commits = store.newGroupCommit();
      commits.start();
      try {
        NewJournal journal = new NewJournal(commits);
        T result = source.fill(journal);
        await(journal.durable);
        return result;
      } finally {
        commits.close();
      }
    }
  }

  /**
   * Begins the next stream.
   *
   * @param deletedTo events up to here were deleted; 0 if none was
   * @param highestNr sequence number of the newest event ever, deleted or not
   */
  public void stream(String persistenceId, long deletedTo, long highestNr) {
    long number = ++streams;
    Puts puts = new Puts();
    Appender.putStream(number, persistenceId, puts);
    if (deletedTo > 0) {
      puts.putNumbers(Keys.deleted(number), deletedTo, highestNr)
          .putNumbers(Keys.purged(number), deletedTo);
    }
    append(puts);
  }

  /** Adds the next event of the stream. */
  public void event(EventRecord event) {
    Puts puts = new Puts();
    Appender.putEvent(streams, event, puts);
    append(puts);
    if (events++ % EVENTS_BETWEEN_SYNCS == 0) {
      Future<Boolean> before = earlier;
      earlier = durable;
      await(before);
    }
  }

  /** Adds a durable state. */
  public void state(String persistenceId, StateRecord state) {
    byte[] key = Keys.state(persistenceId);
    append(new Puts().put(key, state.encode(key)));
    states++;
  }

  /** Sets the first offset that no event has. */
  public void nextOffset(long offset) {
    append(new Puts().putNumbers(Keys.NEXT_OFFSET, offset));
  }

  public long streams() {
    return streams;
  }

  public long events() {
    return events;
  }

  public long states() {
    return states;
  }

  private void append(Puts puts) {
    try {
      durable = commits.append(puts);
    } catch (JournalException.Overloaded full) {
      await(durable);
      durable = commits.append(puts);
    }
  }

  private static void await(Future<Boolean> done) {
    try {
      Await.result(done, Duration.Inf());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new JournalException.Unavailable("interrupted", e);
    } catch (TimeoutException e) {
      throw new IllegalStateException("a wait without a timeout has timed out", e);
    }
  }
}
