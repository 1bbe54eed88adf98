package io.troupe.sharding.internal.admin;

import io.troupe.persistence.Printable;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.cluster.ring.ErasureRecords;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Erase;
import io.troupe.sharding.internal.proto.store.EraseEntity;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Erases an entity from its shards, and waits until the nodes that run have removed it from their
 * files. No message or log line repeats the id.
 */
final class Erasure {
  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration TIME_LIMIT = Duration.ofMinutes(10);
  private static final int MAX_IDS = 1_000;

  private final StoreNode store;
  private final Shards shards;
  private final Predicate<NodeId> isReachable;
  private final Consumer<Progress> progress;
  private final long deadlineNanos;
  private final Set<Integer> changed = new ConcurrentSkipListSet<>();

  Erasure(
      StoreNode store, Shards shards, Predicate<NodeId> isReachable, Consumer<Progress> progress) {
    this.store = store;
    this.shards = shards;
    this.isReachable = isReachable;
    this.progress = progress;
    this.deadlineNanos = store.run().clock().getAsLong() + TIME_LIMIT.toNanos();
  }

  CompletionStage<AdminResult<List<NodeId>>> run(
      String type, String entityId, List<String> persistenceIds) {
    String key = type + "|" + entityId;
    if (type.isEmpty() || entityId.isEmpty() || persistenceIds.size() > MAX_IDS) {
      return Results.refused(
          "name the entity's type, its id, and at most " + MAX_IDS + " persistence ids");
    } else if (Stream.concat(Stream.of(key), persistenceIds.stream()).anyMatch(Erasure::isNoId)) {
      return Results.refused("an id is too long or no valid text, so nothing is stored under it");
    } else if (!shards.of(key).isAtLevel2()) {
      return Results.refused(
          "erasure needs compatibility level 2: upgrade all nodes, and do not set"
              + " troupe.compatibility.max-level below 2");
    }
    progress.accept(new Progress("erasing", 0, 0));
    CompletionStage<Boolean> isLeftOut =
        persistenceIds.contains(key) ? CompletableFuture.completedStage(false) : hasData(key);
    return isLeftOut
        .thenCompose(
            wouldStay ->
                wouldStay
                    ? Results.<List<NodeId>>refused(
                        "the entity also has data under the persistence id TYPE|ID, which would"
                            + " stay: name that one, too")
                    : erase(type, entityId, persistenceIds))
        .exceptionally(Erasure::unknown);
  }

  /** Returns whether a persistence id has, or had, events or a durable state. */
  private CompletionStage<Boolean> hasData(String id) {
    Query state = Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(id)).build();
    return shards
        .of(id)
        .newest(id, 0)
        .thenCombine(
            shards.of(id).read(state),
            (events, states) -> events.getDone().getNewest() > 0 || states.getItemsCount() > 0);
  }

  private CompletionStage<AdminResult<List<NodeId>>> erase(
      String type, String entityId, List<String> persistenceIds) {
    String key = type + "|" + entityId;
    CompletionStage<Boolean> isKnown = CompletableFuture.completedStage(persistenceIds.isEmpty());
    for (String id : persistenceIds) {
      isKnown = isKnown.thenCompose(before -> erase(id).thenApply(now -> before || now));
    }
    EraseEntity entity = EraseEntity.newBuilder().setType(type).setEntityId(entityId).build();
    return isKnown.thenCompose(
        known ->
            known
                ? write(shards.of(key), Command.newBuilder().setEraseEntity(entity))
                    .thenCompose(done -> scrub())
                : Results.<List<NodeId>>refused(
                    "nothing is stored under this persistence id. Check type and id; if the"
                        + " entity's persistence id is not TYPE|ID, name it; if it has none, give"
                        + " --not-persistent, or an empty list"));
  }

  private static boolean isNoId(String id) {
    return Shard.isTooLong(id) || !StandardCharsets.UTF_8.newEncoder().canEncode(id);
  }

  private static AdminResult<List<NodeId>> unknown(Throwable failure) {
    Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
    return new AdminResult.Unknown<>(
        "the erasure is not complete: " + cause.getMessage() + ". Ask for it again");
  }

  private CompletionStage<Boolean> erase(String id) {
    Erase erase = Erase.newBuilder().setPersistenceId(id).build();
    return write(shards.of(id), Command.newBuilder().setErase(erase))
        .thenApply(reply -> reply.getDone().getNewest() == 1);
  }

  private CompletionStage<Reply> write(Shard shard, Command.Builder command) {
    changed.add(shard.number());
    return shard
        .write(command.build())
        .thenApply(
            reply -> {
              if (reply.hasRefused()) {
                throw new IllegalStateException(Printable.of(reply.getRefused().getMessage()));
              }
              return reply;
            });
  }

  private CompletionStage<AdminResult<List<NodeId>>> scrub() {
    return store.ring().client().reportErased(changed).thenCompose(this::await);
  }

  /**
   * A replica that is made meanwhile can get a log that is not dropped yet, after its node's round.
   */
  private CompletionStage<AdminResult<List<NodeId>>> await(RingState asked) {
    RingState newest = store.ring().client().newestState();
    RingState now = newest.getVersion() > asked.getVersion() ? newest : asked;
    List<NodeId> nodes = ErasureRecords.nodes(now);
    List<NodeId> left =
        nodes.stream()
            .filter(node -> ErasureRecords.scrubbedBy(now, node) < asked.getErasures().getLast())
            .toList();
    List<NodeId> awaited = left.stream().filter(isReachable).toList();
    long done = (long) nodes.size() - left.size();
    progress.accept(
        new Progress("nodes that have removed it from their files", done, done + awaited.size()));
    if (awaited.isEmpty() && changed.stream().noneMatch(shard -> hasMoved(shard, asked, now))) {
      return CompletableFuture.completedStage(new AdminResult.Done<>(left));
    } else if (store.run().clock().getAsLong() - deadlineNanos >= 0) {
      return CompletableFuture.completedStage(
          new AdminResult.Unknown<>(
              "the entity is erased, but may still be in the files of "
                  + (awaited.isEmpty() ? "a moving shard" : awaited)
                  + ". They go on removing it; `troupe status` at such a node says what holds it"
                  + " up"));
    }
    CompletableFuture<Boolean> due = new CompletableFuture<>();
    shards.all().get(0).schedule(POLL, () -> due.complete(true));
    return due.thenCompose(again -> awaited.isEmpty() ? scrub() : await(asked));
  }

  private static boolean hasMoved(int shard, RingState before, RingState now) {
    return !before.getTable().getRows(shard).equals(now.getTable().getRows(shard))
        || now.getMovesList().stream().anyMatch(move -> move.getShard() == shard);
  }
}
