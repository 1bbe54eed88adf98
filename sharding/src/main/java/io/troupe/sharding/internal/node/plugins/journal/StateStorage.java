package io.troupe.sharding.internal.node.plugins.journal;

import com.typesafe.config.Config;
import io.troupe.actors.spi.Stages;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.plugin.Pending;
import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.base.pekko.FailedRecovery;
import io.troupe.sharding.internal.base.pekko.RecoveringActor;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.state.exception.DeleteRevisionException;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * Reads and changes durable states. Its stages may complete on a thread of consensus. Thread-safe.
 */
public final class StateStorage {
  private final Plugins plugins;
  private final TypesOnPekko onPekko;
  private final PayloadCodec payloads;
  private final StateOwners owners;
  private final Pending pending;

  /** Only the changes among what is pending: reads wait for them, and not for each other. */
  private final Pending changes;

  /** Makes the storage of the state store with this section and id. */
  public StateStorage(ActorSystem system, Config config, String id) {
    PluginIds.check(config, id, PluginKind.STATES);
    this.plugins = Plugins.of(system, id);
    this.onPekko = new TypesOnPekko(system, id, PluginKind.STATES);
    this.payloads = new PayloadCodec(system);
    this.owners = new StateOwners(plugins.shards().hosted());
    this.pending = new Pending(plugins.executor());
    this.changes = new Pending(plugins.executor());
  }

  /**
   * Returns the newest state. An entity, or a descendant of one, first takes the id over.
   *
   * @param actor the behavior that recovers, if one asks
   */
  public CompletionStage<GetObjectResult<Object>> get(String id, Optional<RecoveringActor> actor) {
    Optional<HostTerm> entity =
        actor.isPresent() ? owners.recovers(id, actor.get()) : owners.ofEntity(id);
    actor.ifPresent(it -> plugins.shards().actorsOfOtherIds().recovers(id, it.ref()));
    // An actor does not wait for its deletion, and its next incarnation must see it.
    CompletionStage<?> changed =
        changes
            .nowOrAfter(id, () -> CompletableFuture.completedStage(Done.getInstance()))
            .thenRun(() -> actor.ifPresent(it -> onPekko.check(it.ref().path())))
            .thenRun(
                () -> actor.ifPresent(it -> plugins.idsFromPaths().check(id, it.ref().path())));
    Claimant claimant =
        actor.map(it -> Claimant.of(it.ref())).orElseGet(() -> new Claimant(entity, id, false));
    CompletionStage<?> claimed =
        entity.isEmpty()
            ? changed
            : changed.thenCompose(done -> plugins.claims().take(id, claimant, () -> false));
    // Changes wait for this read. Else its result could reach a later incarnation of the actor,
    // after that one has changed the state.
    return pending.beside(
        id, claimed.thenCompose(done -> read(id)).thenApply(state -> checked(id, actor, state)));
  }

  private GetObjectResult<Object> checked(
      String id, Optional<RecoveringActor> actor, GetObjectResult<Object> state) {
    if (state.revision() == 0) {
      actor.ifPresent(it -> plugins.idsFromPaths().checkUnused(id, it.ref().path()));
    }
    return state;
  }

  /** Returns the stored state. Takes nothing over, and waits for no change that is under way. */
  public CompletionStage<GetObjectResult<Object>> read(String id) {
    return plugins.read(
        id,
        Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(id)),
        () -> false,
        page -> {
          StateRecord stored =
              page.getItemsCount() == 0
                  ? StateRecord.getDefaultInstance()
                  : parse(page.getItems(0));
          return new GetObjectResult<>(
              stored.hasState() ? Optional.of(stateIn(stored)) : Optional.empty(),
              stored.getRevision());
        });
  }

  private Object stateIn(StateRecord stored) {
    try {
      return payloads.deserialize(stored.getState());
    } catch (Throwable thrown) {
      FailedRecovery.markUnreadable(thrown, FailedRecovery.Step.STATE, stored.getRevision());
      throw thrown;
    }
  }

  /** Returns the record in an item that was read. */
  public static StateRecord parse(Item item) {
    try {
      return StateRecord.parseFrom(item.getBytes());
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged("a durable state is not readable", e);
    }
  }

  /** Replaces a state. It is serialized on this thread, before the caller can alter it. */
  public CompletionStage<Done> upsert(String id, long revision, Object value, String tag) {
    if (revision < 1) {
      return refused(id, revision);
    } else if (value instanceof WithRows rows) {
      return upsertWithRows(id, revision, rows, tag);
    }
    try {
      return write(
          change(id, revision)
              .setTag(Names.require("tag", tag))
              .setState(plugins.mayBlock(() -> payloads.serialize(value))));
    } catch (Exception e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletionStage<Done> upsertWithRows(
      String id, long revision, WithRows rows, String tag) {
    ChangeState.Builder change = change(id, revision);
    Object state = rows.payload();
    try {
      if (state != null) {
        change
            .setTag(Names.require("tag", tag))
            .setState(plugins.mayBlock(() -> payloads.serialize(state)));
      }
      rows.source().begin().ifPresent(change::setRows);
    } catch (Exception e) {
      rows.source().rejected(e);
      return CompletableFuture.failedFuture(e);
    }
    return write(change).whenComplete((done, failure) -> rows.source().end(failure));
  }

  /** Deletes whichever revision is the newest. */
  public CompletionStage<Done> delete(String id) {
    return write(change(id, 0));
  }

  public CompletionStage<Done> delete(String id, long revision) {
    CompletionStage<Done> deleted =
        revision < 1 ? refused(id, revision) : write(change(id, revision));
    return deleted.exceptionally(failure -> {
      Throwable cause = Stages.causeOf(failure);
      throw cause instanceof JournalException.NotContiguous
          ? new DeleteRevisionException(cause.getMessage())
          : new CompletionException(cause);
    });
  }

  private static CompletionStage<Done> refused(String id, long revision) {
    return CompletableFuture.failedFuture(
        new JournalException.NotContiguous(
            "revision "
                + revision
                + " of the state of "
                + id
                + " is refused: revisions start at 1"));
  }

  private ChangeState.Builder change(String id, long revision) {
    return ChangeState.newBuilder()
        .setPersistenceId(id)
        .setRevision(revision)
        .setChange(plugins.run().newRequest())
        .setTimestamp(plugins.run().currentMillis());
  }

  private CompletionStage<Done> write(ChangeState.Builder change) {
    String id = change.getPersistenceId();
    Optional<HostTerm> entity = owners.of(id);
    if (entity.isEmpty()) { // the host of an entity has noted its caller
      plugins.shards().pace().noteCall();
    }
    Supplier<CompletionStage<Done>> write =
        () -> plugins.shardOf(id).thenCompose(shard -> write(shard, change, entity));
    return changes.beside(id, plugins.measured(id, () -> pending.nowOrAfter(id, write)));
  }

  private static CompletionStage<Done> write(
      Shard shard, ChangeState.Builder change, Optional<HostTerm> entity) {
    Fence fence = Fence.of(entity, shard);
    change.setTerm(fence.term()).setTermShard(fence.termShard());
    Command command = Command.newBuilder().setChangeState(change).build();
    return shard.write(command).thenApply(Results::done);
  }
}
