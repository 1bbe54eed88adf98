package io.troupe.persistence.leveldb;

import com.typesafe.config.Config;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.internal.pekko.JournalAdapters;
import io.troupe.persistence.internal.pekko.PluginContract;
import io.troupe.persistence.internal.pekko.Recipients;
import io.troupe.persistence.internal.pekko.RecoveryMessages;
import io.troupe.persistence.internal.pekko.WriteRequest;
import io.troupe.persistence.internal.settings.PluginSections;
import io.troupe.persistence.plugin.GuardedReplay;
import io.troupe.persistence.plugin.Interception;
import io.troupe.persistence.plugin.PortableJournal;
import io.troupe.persistence.plugin.Recoveries;
import io.troupe.persistence.plugin.ReferenceCounts;
import io.troupe.persistence.store.EventStore;
import io.troupe.persistence.store.PersistentReprCodec;
import io.troupe.persistence.store.RejectedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/**
 * The plugin {@code troupe.persistence.leveldb.journal}, which Pekko creates. An acknowledged event
 * is on the disk. It is replayed in order, or its loss is reported.
 *
 * <p>Only events that cannot be serialized are rejected. Every other failure fails the write, and
 * its persistent actor stops. Then it is unknown whether the write was stored, unless the cause is
 * {@link io.troupe.persistence.JournalException.Overloaded} or {@link
 * io.troupe.persistence.JournalException.NotContiguous}: then it was not.
 */
public final class LeveldbJournal extends PortableJournal {
  private static final String PATH = "troupe.persistence.leveldb.journal";
  private static final Future<Boolean> NOTHING_WRITTEN = Futures.successful(true);

  static final ReferenceCounts<JournalSettings, EventStore> OPEN = new ReferenceCounts<>();

  private final ReferenceCounts.Lease<JournalSettings, EventStore> lease;
  private final PersistentReprCodec codec;
  private final ExecutionContext reads;
  private final Recoveries recoveries = new Recoveries();
  private final Duration eventTimeout;
  private final JournalAdapters adapters = new JournalAdapters(this);
  private final WriteAnswers answers;

  /** Whether the settings ask for something that only Pekko's own handling of writes does. */
  private final boolean leavesWritesToPekko;

  /** A request of this journal to itself, which Pekko's class is to handle. */
  private record ForPekko(Object message) implements NoSerializationVerificationNeeded {}

  /** A journal that stays open until this is closed, and until no actor uses it any more. */
  @FunctionalInterface
  public interface Opened extends AutoCloseable {
    /** Ends this use of the journal. Call it once. */
    @Override
    void close();
  }

  public LeveldbJournal(Config config, String path) {
    PluginContract.JOURNALS.require(context().system(), IllegalStateException::new);
    JournalSettings settings = JournalSettings.of(config, path);
    this.codec = new PersistentReprCodec(context().system());
    this.reads = context().system().dispatchers().lookup(config.getString("replay-dispatcher"));
    this.eventTimeout = config.getDuration("recovery-event-timeout");
    Duration callTimeout = config.getDuration("circuit-breaker.call-timeout");
    this.answers =
        new WriteAnswers(context().system().scheduler(), context().dispatcher(), callTimeout);
    this.leavesWritesToPekko =
        callTimeout.isZero()
            || Stream.of("circuit-breaker.max-failures", "write-response-global-order")
                .anyMatch(key -> PluginSections.isChanged(config, key, PATH));
    this.lease =
        OPEN.acquirePatiently(
            settings.directory(),
            settings,
            ReferenceCounts.withFileAccess(
                context().system().settings().config(), settings.directory(), EventStore::open));
    Interception.install(this, this::onMessage);
  }

  /** Returns whether Pekko reads {@code key}, which has no dots, in the section of any journal. */
  public static boolean isKeyOfPekko(String key) {
    return PluginSections.isKeyOfPekko(key);
  }

  /**
   * Opens the journal before any actor does. An application that calls this at its start gets an
   * exception when the journal cannot be used. Otherwise there would only be a line in the log, and
   * persistent actors would never recover.
   *
   * @param config of the actor system
   * @param path of the journal, such as {@code troupe.persistence.leveldb.journal}
   * @return to be closed when the actor system has ended; or at once, but then the first persistent
   *     actor waits until the journal has been opened and checked again
   * @throws com.typesafe.config.ConfigException if a key is unknown or a value out of bounds
   * @throws io.troupe.persistence.DataDirectoryException if the directory is in use, not writable,
   *     or holds other data
   * @throws io.troupe.persistence.JournalException.Damaged if something is missing or altered
   */
  public static Opened open(Config config, String path) throws IOException {
    return acquire(config, path)::release;
  }

  /**
   * Completes when no file of a journal holds an event that was deleted before this call. That
   * rewrites all its events. It fails if the journal is not open, or is closed meanwhile.
   *
   * @param config of the actor system
   * @param path of the journal
   */
  public static CompletionStage<Void> scrub(Config config, String path) throws IOException {
    ReferenceCounts.Lease<JournalSettings, EventStore> lease = acquire(config, path);
    try {
      return lease.value().scrub();
    } finally {
      lease.release();
    }
  }

  /**
   * Opens the journal at {@code path} of the actor system's configuration, or joins it if it is
   * open.
   */
  static ReferenceCounts.Lease<JournalSettings, EventStore> acquire(Config config, String path)
      throws IOException {
    JournalSettings settings = settingsAt(config, path);
    return OPEN.acquire(
        settings.directory(),
        settings,
        ReferenceCounts.withFileAccess(config, settings.directory(), EventStore::open));
  }

  /**
   * Checks the settings of the journal at {@code path}, and touches no file.
   *
   * @throws com.typesafe.config.ConfigException if a key is unknown or a value is wrong
   */
  @InternalApi
  public static void checkSettings(Config config, String path) {
    settingsAt(config, path);
  }

  static JournalSettings settingsAt(Config config, String path) {
    Config fallback = config.getConfig("pekko.persistence.journal-plugin-fallback");
    return JournalSettings.of(config.getConfig(path).withFallback(fallback), path);
  }

  /** Keeps a replay that an actor has given up from reaching the actor's next incarnation. */
  private void onMessage(Object message, Consumer<Object> pekko) {
    Optional<WriteRequest> write = WriteRequest.of(message, self());
    if (write.isPresent() && !leavesWritesToPekko) {
      onWrite(write.get());
      return;
    }
    Optional<RecoveryMessages.Replay> request = RecoveryMessages.asReplay(message);
    if (request.isEmpty()) {
      pekko.accept(message instanceof ForPekko own ? own.message() : message);
      return;
    }
    onReplay(request.get(), pekko);
  }

  /** A replay with a limit of its own is one page, as adapters hide how many events were read. */
  private void onReplay(RecoveryMessages.Replay request, Consumer<Object> pekko) {
    Executor executor = task -> reads.execute(task);
    GuardedReplay replay =
        new GuardedReplay(recoveries, request, eventTimeout, System::nanoTime, executor);
    if (replay.isAbandoned()) {
      return;
    }
    ActorSystem system = context().system();
    if (request.max() != Long.MAX_VALUE || !Recipients.isPersistentActor(request.actor())) {
      pekko.accept(RecoveryMessages.redirected(request, system, replay::send));
      return;
    }
    ActorRef self = self();
    PagedReplay pages =
        new PagedReplay(
            request,
            replay,
            () -> lease.value().deletedTo(request.persistenceId()),
            (page, consumer) ->
                self.tell(new ForPekko(RecoveryMessages.redirected(page, system, consumer)), self));
    executor.execute(pages::start);
  }

  @Override
  public void postStop() throws Exception {
    try {
      lease.release();
    } finally {
      super.postStop();
    }
  }

  /** As in Pekko, an event adapter that throws has all writes of the request rejected. */
  private void onWrite(WriteRequest request) {
    List<AtomicWrite> adapted;
    try {
      adapted = adapters.toJournal(request);
    } catch (Exception rejected) {
      request.succeed(Collections.nCopies(request.writes().size(), Optional.of(rejected)));
      return;
    }
    try {
      List<Optional<Exception>> rejections = new ArrayList<>(adapted.size());
      Future<Boolean> durable = write(adapted, rejections);
      answers.add(request, rejections, durable);
    } catch (RuntimeException refused) {
      request.fail(refused);
    }
  }

  @Override
  protected Future<Iterable<Optional<Exception>>> writeEvents(Iterable<AtomicWrite> writes) {
    try {
      List<Optional<Exception>> rejections = new ArrayList<>();
      return write(writes, rejections).map(done -> rejections, ExecutionContext.parasitic$.MODULE$);
    } catch (RuntimeException e) {
      return Futures.failed(e);
    }
  }

  /** Queues the writes, and adds for each to {@code rejections} why it was left out. */
  private Future<Boolean> write(
      Iterable<AtomicWrite> writes, List<Optional<Exception>> rejections) {
    EventStore store = lease.value();
    Future<Boolean> durable = NOTHING_WRITTEN;
    for (AtomicWrite write : writes) {
      try {
        durable = store.write(write, codec);
        rejections.add(Optional.empty());
      } catch (RejectedException e) {
        rejections.add(Optional.of(e.reason()));
      }
    }
    return durable;
  }

  @Override
  protected Future<Void> deleteEvents(String persistenceId, long toSequenceNr) {
    return attempt(() -> lease.value().delete(persistenceId, toSequenceNr));
  }

  @Override
  protected Future<Void> replayEvents(
      String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay) {
    return attempt(() ->
        lease
            .value()
            .replay(
                persistenceId,
                from,
                to,
                max,
                record -> replay.accept(codec.fromRecord(persistenceId, record)),
                reads));
  }

  @Override
  protected Future<Long> readHighestSequenceNr(String persistenceId, long from) {
    try {
      EventStore store = lease.value();
      return store.pending().map(durable -> store.highestNr(persistenceId), reads);
    } catch (RuntimeException e) {
      return Futures.failed(e);
    }
  }

  private interface Attempt {
    Future<Boolean> start();
  }

  @SuppressWarnings("NullAway") // Void has no other value
  private static Future<Void> attempt(Attempt attempt) {
    try {
      return attempt.start().map(done -> (Void) null, ExecutionContext.parasitic$.MODULE$);
    } catch (RuntimeException e) {
      return Futures.failed(e);
    }
  }
}
