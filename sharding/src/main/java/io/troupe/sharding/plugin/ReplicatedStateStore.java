package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.plugin.Pending;
import io.troupe.persistence.plugin.Settings;
import io.troupe.sharding.internal.client.HostTerm;
import io.troupe.sharding.internal.journal.Fence;
import io.troupe.sharding.internal.journal.PayloadCodec;
import io.troupe.sharding.internal.journal.Plugins;
import io.troupe.sharding.internal.journal.Results;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.state.exception.DeleteRevisionException;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * Replicated durable states: {@code
 * DurableStateStoreRegistry.get(system).getDurableStateStoreFor(ReplicatedStateStore.class,
 * ReplicatedStateStore.IDENTIFIER)}, or through {@code DurableStateBehavior}. A change that
 * completed is on the disks of a majority of its shard's replicas.
 *
 * <p>Revisions of a persistence id start at 1 and each change must carry the next: an update that
 * does not fails with {@link JournalException.NotContiguous}, a deletion with {@code
 * DeleteRevisionException}, and nothing is changed. A deletion takes a revision too and keeps it.
 *
 * <p>A tag is stored; there is no query by it. Threads: any; nothing blocks the caller.
 */
public final class ReplicatedStateStore implements DurableStateUpdateStore<Object> {
  /** The plugin's place in the configuration. */
  public static final String IDENTIFIER = "troupe.sharding.durable-state";

  private final Plugins plugins;
  private final Pending pending;

  /** Only the changes among what is pending: reads wait for them, and not for each other. */
  private final Pending changes;

  private final PayloadCodec objects;

  ReplicatedStateStore(ExtendedActorSystem system, Config config, String path) {
    Settings.rejectUnknownKeys(config, path, IDENTIFIER);
    this.plugins = Plugins.get(system);
    this.pending = new Pending(plugins.executor());
    this.changes = new Pending(plugins.executor());
    this.objects = new PayloadCodec(system);
  }

  /**
   * Returns the newest state, after all changes that were confirmed or that this ActorSystem has
   * under way; revision 0 if there never was one.
   */
  @Override
  public CompletionStage<GetObjectResult<Object>> getObject(String persistenceId) {
    plugins.store().hosted().reads(persistenceId);
    Optional<HostTerm> entity = plugins.store().hosted().termOf(persistenceId);
    // An actor does not wait for its deletion, and its next incarnation must see it.
    CompletionStage<Done> changed =
        changes.after(persistenceId, () -> CompletableFuture.completedStage(Done.getInstance()));
    CompletionStage<?> claimed =
        entity.isEmpty()
            ? changed
            : changed.thenCompose(
                done -> plugins.claims().take(persistenceId, entity, () -> false));
    // Changes wait for this read. Else its result could reach a later incarnation of the actor,
    // after that one has changed the state.
    return pending.beside(
        persistenceId, forCaller(claimed.thenCompose(done -> read(persistenceId))));
  }

  /** Callers attach their code, which must not run on a thread of consensus. */
  private <T> CompletionStage<T> forCaller(CompletionStage<T> result) {
    return result.whenCompleteAsync((value, failure) -> {}, plugins.executor());
  }

  private CompletionStage<GetObjectResult<Object>> read(String persistenceId) {
    return plugins.read(
        persistenceId,
        Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(persistenceId)),
        () -> false,
        page ->
            page.getItemsList().stream()
                .findFirst()
                .map(item -> plugins.mayTakeLong(() -> decode(item)))
                .orElseGet(() -> new GetObjectResult<>(Optional.empty(), 0)));
  }

  private GetObjectResult<Object> decode(Item item) {
    try {
      StateRecord stored = StateRecord.parseFrom(item.getBytes());
      Optional<Object> state =
          stored.hasState()
              ? Optional.of(objects.deserialize(stored.getState()))
              : Optional.empty();
      return new GetObjectResult<>(state, stored.getRevision());
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged("a durable state is not readable", e);
    }
  }

  /**
   * Replaces the state; fails with what its serializer throws, or as the class says.
   *
   * @param revision one more than that of the state it follows
   * @param tag may be empty
   */
  @Override
  public CompletionStage<Done> upsertObject(
      String persistenceId, long revision, Object value, String tag) {
    if (revision < 1) {
      return refused(persistenceId, revision);
    }
    try {
      return write(change(persistenceId, revision).setTag(tag).setState(objects.serialize(value)));
    } catch (Exception e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Deletes whatever is newest; two writers that do so do not notice each other. */
  @Override
  @Deprecated
  public CompletionStage<Done> deleteObject(String persistenceId) {
    return write(change(persistenceId, 0));
  }

  @Override
  public CompletionStage<Done> deleteObject(String persistenceId, long revision) {
    CompletionStage<Done> deleted =
        revision < 1 ? refused(persistenceId, revision) : write(change(persistenceId, revision));
    return deleted.exceptionally(
        failure -> {
          Throwable cause = Results.causeOf(failure);
          throw cause instanceof JournalException.NotContiguous
              ? new DeleteRevisionException(cause.getMessage())
              : new CompletionException(cause);
        });
  }

  private static CompletionStage<Done> refused(String persistenceId, long revision) {
    return CompletableFuture.failedFuture(
        new JournalException.NotContiguous(
            "revision "
                + revision
                + " of the state of "
                + persistenceId
                + " is refused: revisions start at 1"));
  }

  private ChangeState.Builder change(String persistenceId, long revision) {
    return ChangeState.newBuilder()
        .setPersistenceId(persistenceId)
        .setRevision(revision)
        .setChange(plugins.store().newRequest())
        .setTimestamp(System.currentTimeMillis());
  }

  private CompletionStage<Done> write(ChangeState.Builder change) {
    String id = change.getPersistenceId();
    Optional<HostTerm> entity = plugins.store().hosted().termOf(id);
    CompletionStage<Done> written =
        pending.after(
            id,
            () ->
                plugins
                    .shardOf(id)
                    .thenApply(shard -> Fence.of(entity, shard))
                    .thenApply(
                        fence -> change.setTerm(fence.term()).setTermShard(fence.termShard()))
                    .thenCompose(
                        fenced -> plugins.write(id, Command.newBuilder().setChangeState(fenced))));
    return changes.beside(id, forCaller(written));
  }
}
