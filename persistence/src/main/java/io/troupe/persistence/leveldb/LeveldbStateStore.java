package io.troupe.persistence.leveldb;

import com.typesafe.config.Config;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.internal.settings.PluginSections;
import io.troupe.persistence.plugin.ObjectCodec;
import io.troupe.persistence.plugin.Pending;
import io.troupe.persistence.plugin.ReferenceCounts;
import io.troupe.persistence.plugin.Serialized;
import io.troupe.persistence.store.EventStore;
import io.troupe.persistence.store.StateRecord;
import io.troupe.persistence.store.StateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.state.exception.DeleteRevisionException;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * Durable states in the directory of a journal. Use them through {@code DurableStateBehavior}, or
 * get this store by {@code
 * DurableStateStoreRegistry.get(system).getDurableStateStoreFor(LeveldbStateStore.class,
 * LeveldbStateStore.IDENTIFIER)}. A change that has completed is on the disk.
 *
 * <p>Revisions of a persistence id start at 1, and each change must carry the next one. If it does
 * not, nothing is changed: an update fails with {@link JournalException.NotContiguous}, a deletion
 * with {@code DeleteRevisionException}. A deletion uses up a revision, too, and leaves a record of
 * about 30 bytes. So an update that was meant for the deleted state is refused. After any other
 * failure it is unknown whether the change was stored.
 *
 * <p>A tag is stored, but there is no query by it.
 *
 * <p>Threads: any. No method waits for the disk.
 */
public final class LeveldbStateStore implements DurableStateUpdateStore<Object> {
  /** The plugin's id, which is its path in the configuration. */
  public static final String IDENTIFIER = "troupe.persistence.leveldb.durable-state";

  private final ReferenceCounts.Lease<?, EventStore> lease;
  private final ObjectCodec codec;
  private final ExecutionContext reads;
  private final Pending pending;

  LeveldbStateStore(ExtendedActorSystem system, Config config, String path) {
    PluginSections.check(config, path, IDENTIFIER);
    try {
      this.lease =
          LeveldbJournal.acquire(system.settings().config(), config.getString("journal-plugin"));
      system.registerOnTermination(lease::release);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.codec = new ObjectCodec(system);
    this.reads = system.dispatchers().lookup(config.getString("read-dispatcher"));
    this.pending = new Pending(reads::execute);
  }

  /**
   * Returns the newest state, after all changes that are under way; its revision is 0 if there
   * never was one.
   */
  @Override
  public CompletionStage<GetObjectResult<Object>> getObject(String persistenceId) {
    return FutureConverters.asJava(
        inTurn(persistenceId, this::store)
            .flatMap(
                store -> store.pending().map(durable -> result(store.read(persistenceId)), reads),
                reads));
  }

  private StateStore store() {
    return lease.value().states();
  }

  private GetObjectResult<Object> result(StateRecord stored) {
    Optional<Object> state =
        stored.state().isNone() ? Optional.empty() : Optional.of(codec.deserialize(stored.state()));
    return new GetObjectResult<>(state, stored.revision());
  }

  /**
   * Replaces the state. Fails if the revision is wrong, the write fails, or the serializer throws.
   *
   * @param revision one more than that of the state before
   * @param tag may be empty
   */
  @Override
  public CompletionStage<Done> upsertObject(
      String persistenceId, long revision, Object value, String tag) {
    return done(
        persistenceId,
        () ->
            store()
                .write(
                    persistenceId,
                    new StateRecord(
                        revision, System.currentTimeMillis(), tag, codec.serialize(value))));
  }

  /**
   * Deletes the newest state, whatever its revision. Two writers that do this do not notice each
   * other.
   */
  @Override
  @SuppressWarnings("deprecation") // Pekko's interface requires it
  public CompletionStage<Done> deleteObject(String persistenceId) {
    return done(persistenceId, () -> store().delete(persistenceId, System.currentTimeMillis()));
  }

  @Override
  public CompletionStage<Done> deleteObject(String persistenceId, long revision) {
    return done(
        persistenceId,
        () ->
            store()
                .write(
                    persistenceId,
                    new StateRecord(revision, System.currentTimeMillis(), "", Serialized.NONE))
                .transform(
                    done -> done,
                    failure ->
                        failure instanceof JournalException.NotContiguous
                            ? new DeleteRevisionException(failure.getMessage())
                            : failure,
                    ExecutionContext.parasitic$.MODULE$));
  }

  private interface Change {
    Future<Boolean> start();
  }

  /**
   * Starts a change on the dispatcher for reads, since it may read the stored revision from the
   * disk.
   */
  private CompletionStage<Done> done(String persistenceId, Change change) {
    return FutureConverters.asJava(
        inTurn(persistenceId, change::start)
            .flatMap(durable -> durable, reads)
            .map(durable -> Done.getInstance(), ExecutionContext.parasitic$.MODULE$));
  }

  /**
   * Runs a step on the dispatcher for reads, after the earlier ones of its persistence id. A {@code
   * DurableStateBehavior} does not wait for its deletion, which nothing may overtake.
   */
  private <T> Future<T> inTurn(String persistenceId, Callable<T> step) {
    ExecutionContext here = ExecutionContext.parasitic$.MODULE$;
    return FutureConverters.asScala(
            pending.after(
                persistenceId, () -> CompletableFuture.completedStage(Futures.future(step, here))))
        .flatMap(result -> result, here);
  }
}
