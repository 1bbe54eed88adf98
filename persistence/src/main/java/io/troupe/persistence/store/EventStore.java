package io.troupe.persistence.store;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.commit.GroupCommit;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.Puts;
import io.troupe.persistence.database.Scrub;
import io.troupe.persistence.plugin.ReferenceCounts;
import io.troupe.persistence.upgrade.JournalFromFormat3;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * Stores the events of all persistence ids in one directory.
 *
 * <p>Threads: any. {@link #write} and {@link #delete} queue and return; only the first use of a
 * persistence id reads the database. {@link #highestNr} and {@link #replay} read it, too.
 */
public final class EventStore implements ReferenceCounts.Shared {
  private final StoreDirectory directory;
  private final Database database;
  private final GroupCommit commits;
  private final DeletedEventsPurge purge;
  private final Map<String, EventStream> streams = new ConcurrentHashMap<>();
  private final Signals signals = new Signals();
  private final StreamTable table;
  private final Appender appender;
  private final QueryPages pages;
  private final StateStore states;

  private EventStore(StoreDirectory directory, DeletedEventsPurge purge) {
    this.directory = directory;
    this.database = directory.database();
    this.commits = directory.newGroupCommit();
    this.purge = purge;
    this.table = new StreamTable(database);
    this.appender = new Appender(database, commits, signals);
    this.pages = new QueryPages(directory.databasePath(), database, this::stream);
    this.states = new StateStore(directory.databasePath(), database, commits);
  }

  /**
   * Opens the store and starts its threads.
   *
   * @throws io.troupe.persistence.DataDirectoryException if the directory is not ours to use
   * @throws JournalException.Damaged if something is missing or altered
   */
  public static EventStore open(JournalSettings settings) throws IOException {
    return open(settings, nanos -> {}, Runnable::run);
  }

  /** Does the same; see {@link GroupCommit#onSync} and {@link GroupCommit#wakeBy}. */
  public static EventStore open(JournalSettings settings, LongConsumer onSync, Executor wakes)
      throws IOException {
    JournalFromFormat3.run(settings);
    DeletedEventsPurge purge = new DeletedEventsPurge(settings.fsync());
    StoreDirectory directory = StoreDirectory.open(settings, purge);
    try {
      EventStore store = new EventStore(directory, purge);
      store.commits.onSync(onSync);
      store.commits.wakeBy(wakes);
      store.commits.start();
      purge.start(directory);
      return store;
    } catch (Throwable e) {
      directory.close();
      throw e;
    }
  }

  /**
   * Queues the events of an atomic write.
   *
   * @return completes when they, and all that was queued before, are durable
   * @throws RejectedException if one of them cannot be serialized; none is stored then
   * @throws JournalException if the write is refused; none is stored then
   */
  public Future<Boolean> write(AtomicWrite write, PersistentReprCodec codec)
      throws RejectedException {
    EventStream stream = stream(write.persistenceId());
    List<PersistentRepr> events =
        write.size() == 1
            ? List.of(write.payload().head())
            : List.copyOf(CollectionConverters.asJava(write.payload()));
    synchronized (stream) {
      stream.requireNext(write.lowestSequenceNr(), events.get(0).writerUuid());
      return appender.append(stream, events, codec);
    }
  }

  /** Completes when all that was queued before can be read. */
  public Future<Boolean> pending() {
    return commits.pending();
  }

  public Signals signals() {
    return signals;
  }

  public QueryPages pages() {
    return pages;
  }

  /** Returns the durable states, which are in the same database. */
  public StateStore states() {
    return states;
  }

  /** Returns the largest offset of a tagged event, or 0 if there was none. */
  public long lastOffset() {
    return appender.lastOffset();
  }

  /** Returns the largest number of a persistence id, or 0 if there was none. */
  public long lastStream() {
    return appender.lastStream();
  }

  /**
   * Returns the sequence number of the newest event ever written, deleted or not; 0 if there was
   * none.
   */
  public long highestNr(String persistenceId) {
    return stream(persistenceId).highestNr();
  }

  /** Returns the sequence number up to which events are deleted; 0 if none is. */
  public long deletedTo(String persistenceId) {
    return stream(persistenceId).deletedTo();
  }

  /**
   * Deletes events up to and including a sequence number. No reader sees them any more when this
   * returns. Their space is freed in the background.
   *
   * @return completes when the deletion is durable
   */
  public Future<Boolean> delete(String persistenceId, long toSequenceNr) {
    EventStream stream = stream(persistenceId);
    synchronized (stream) {
      long deletedTo = Math.min(toSequenceNr, stream.highestNr());
      if (deletedTo <= stream.deletedTo()) {
        return commits.pending();
      }
      byte[] key = Keys.deleted(stream.number());
      Future<Boolean> durable =
          commits.append(new Puts().putNumbers(key, deletedTo, stream.highestNr()));
      stream.deleteTo(deletedTo);
      FutureConverters.asJava(durable)
          .thenRunAsync(() -> purge.logged(stream.number(), deletedTo), Runnable::run);
      return durable;
    }
  }

  /**
   * Passes up to {@code max} events of the range to the consumer, in order, on the executor.
   *
   * @return fails with {@link JournalException.Damaged} if an event is missing or altered, after
   *     those before it were passed
   */
  public Future<Boolean> replay(
      String persistenceId,
      long from,
      long to,
      long max,
      Consumer<EventRecord> consumer,
      ExecutionContext executor) {
    Replay replay = new Replay(directory.databasePath(), stream(persistenceId), from, to);
    return commits
        .pending()
        .map(
            durable -> {
              replay.run(
                  database,
                  max,
                  record -> {
                    consumer.accept(record);
                    return true;
                  });
              return durable;
            },
            executor);
  }

  /**
   * Returns one event whose write was acknowledged. Waits for the disk.
   *
   * @return empty if there is none with this number, or it was deleted
   * @throws JournalException.Damaged if it was altered
   */
  public Optional<EventRecord> read(String persistenceId, long sequenceNr) {
    EventStream stream = stream(persistenceId);
    byte[] key = Keys.event(stream.number(), sequenceNr);
    byte[] value = sequenceNr > stream.deletedTo() ? database.get(key) : null;
    return Optional.ofNullable(value).map(it -> EventRecord.decode(key, it));
  }

  /** Completes when no file holds an event that was deleted before this call. */
  public CompletionStage<Void> scrub() {
    return Scrub.inBackground(() ->
        directory.scrub(
            Keys.events(),
            puts -> FutureConverters.asJava(commits.append(puts)).toCompletableFuture().join(),
            purge::await));
  }

  @Override
  public boolean hasFailed() {
    return commits.hasFailed();
  }

  /** Makes durable what is queued, ends the threads, and closes the files. */
  @Override
  public void close() {
    signals.close();
    purge.close();
    commits.close();
    directory.close();
  }

  private EventStream stream(String persistenceId) {
    return streams.computeIfAbsent(persistenceId, table::load);
  }
}
