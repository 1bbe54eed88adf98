package io.troupe.sharding.internal.admin;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.persistence.Printable;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.base.LeaseIds;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.cluster.ring.ErasureRecords;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.journal.StateStorage;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.EraseEntity;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Erases an entity from its shards, and waits until the nodes that run have removed it from their
 * files. No message or log line repeats the id.
 */
final class Erasure {
  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration TIME_LIMIT = Duration.ofMinutes(10);
  private static final int MAX_IDS = 1_000;

  /** The time for an actor to end, and for the writes that it has begun to arrive. */
  private static final Duration LAST_WRITES = Duration.ofMillis(250);

  private final Job job;
  private final RingClient ring;
  private final Shards shards;
  private final Predicate<NodeId> isReachable;
  private final Steps steps;
  private final long deadlineNanos;
  private final Set<Integer> changed = new ConcurrentSkipListSet<>();

  Erasure(Job job, RingClient ring, Shards shards, Predicate<NodeId> isReachable, Steps steps) {
    this.job = job;
    this.ring = ring;
    this.shards = shards;
    this.isReachable = isReachable;
    this.steps = steps;
    this.deadlineNanos = steps.nowNanos() + TIME_LIMIT.toNanos();
  }

  /** Refuses an erasure that a migration's database would outlast (I112). */
  private static void requireLastingDuring(MigrationRecord migration) {
    Phase phase = migration.getPhase();
    if ((phase == Phase.CUT_OVER || phase == Phase.ROLLING_BACK)
        && migration.getDatabaseFollows()) {
      throw new Refusal(
          "the database would keep the entity, as it follows this store: run `troupe migrate"
              + " complete`, erase the entity, and delete its rows in the database. After a"
              + " rollback, delete only the rows");
    }
  }

  CompletionStage<AdminResult<List<NodeId>>> run(
      String type, String entityId, List<String> persistenceIds, MigrationRecord migration) {
    requireLastingDuring(migration);
    String key = type + "|" + entityId;
    if (type.isEmpty() || entityId.isEmpty() || persistenceIds.size() > MAX_IDS) {
      throw new Refusal(
          "name the entity's type, its id, and at most " + MAX_IDS + " persistence ids");
    } else if (Stream.concat(Stream.of(key), persistenceIds.stream()).anyMatch(Erasure::isNoId)) {
      throw new Refusal("an id is too long or no valid text, so nothing is stored under it");
    } else if (persistenceIds.stream().anyMatch(LeaseIds::includes)) {
      throw new Refusal(
          "a lease cannot be erased, as it could then have two holders: let its holder release it");
    }
    if (migration.getPhase() == Phase.COPYING || migration.getPhase() == Phase.FOLLOWING) {
      return scrubOnly(persistenceIds);
    }
    job.beginChanges(); // if a shard does not answer, the erasure is unknown and must be repeated
    return job.reportAsync(new Progress("erasing", 0, 0))
        .thenCompose(reported ->
            persistenceIds.contains(key) ? CompletableFuture.completedStage(false) : hasData(key))
        .thenCompose(wouldStay -> {
          if (wouldStay) {
            throw new Refusal(
                "the entity also has data under the persistence id TYPE|ID, which would stay:"
                    + " name that one, too");
          }
          return erase(type, entityId, persistenceIds);
        });
  }

  /**
   * Before the cutover, the store mirrors the database, and only the migration removes data (I112).
   * Its removal leaves the bytes in the files for a while.
   */
  private CompletionStage<AdminResult<List<NodeId>>> scrubOnly(List<String> ids) {
    return any(ids, id -> hasData(id, StateRecord::hasState))
        .thenCompose(isInDatabase -> {
          if (isInDatabase) {
            throw new Refusal(
                "the migration would copy the entity again: delete its rows in the database. Erase"
                    + " it here when the store has followed, or after `troupe migrate complete`");
          }
          job.beginChanges();
          ids.forEach(id -> changed.add(shards.numberOf(id)));
          return scrub();
        });
  }

  /** Returns whether a persistence id has, or had, events or a durable state. */
  private CompletionStage<Boolean> hasData(String id) {
    return hasData(id, _ -> true);
  }

  private CompletionStage<Boolean> hasData(String id, Predicate<StateRecord> counts) {
    Query state = Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(id)).build();
    return shards
        .of(id)
        .newest(id, 0)
        .thenCombine(
            shards.of(id).read(state),
            (events, states) ->
                events.getDone().getNewest() + events.getDone().getSkippedTo() > 0
                    || states.getItemsList().stream().map(StateStorage::parse).anyMatch(counts));
  }

  /**
   * Stops the actor first, as it would write again. Without events or a state it is not stopped
   * yet, because the call may still be refused. Then all is done a second time: a durable timer may
   * have started the actor again, and an actor ends a little later than its shard answers.
   */
  private CompletionStage<AdminResult<List<NodeId>>> erase(
      String type, String entityId, List<String> persistenceIds) {
    String key = type + "|" + entityId;
    List<String> ids =
        persistenceIds.stream().sorted(Comparator.comparing(id -> !id.equals(key))).toList();
    EraseEntity entity = EraseEntity.newBuilder().setType(type).setEntityId(entityId).build();
    Supplier<CompletionStage<Reply>> stop =
        () -> write(shards.of(key), Command.newBuilder().setEraseEntity(entity));
    return any(ids, this::hasData)
        .thenCompose(hasData ->
            hasData
                ? stop.get().thenCompose(done -> eraseAll(ids)).thenApply(known -> true)
                : eraseAll(ids))
        .thenCompose(known -> {
          if (!known && !ids.isEmpty()) {
            throw new Refusal(
                "nothing is stored under this persistence id. Check type and id; if the"
                    + " entity's persistence id is not TYPE|ID, name it; if it has none, give"
                    + " --not-persistent, or an empty list");
          }
          return stop.get();
        })
        .thenCompose(done -> steps.pause(LAST_WRITES))
        .thenCompose(paused -> eraseAll(ids))
        .thenCompose(known -> scrub());
  }

  private static CompletionStage<Boolean> any(
      List<String> ids, Function<String, CompletionStage<Boolean>> test) {
    CompletionStage<Boolean> any = CompletableFuture.completedStage(false);
    for (String id : ids) {
      any =
          any.thenCompose(found -> found ? CompletableFuture.completedStage(true) : test.apply(id));
    }
    return any;
  }

  /** Returns whether the shards knew any of the ids. */
  private CompletionStage<Boolean> eraseAll(List<String> ids) {
    CompletionStage<Boolean> isKnown = CompletableFuture.completedStage(false);
    for (String id : ids) {
      isKnown = isKnown.thenCompose(before -> erase(id).thenApply(now -> before || now));
    }
    return isKnown;
  }

  private static boolean isNoId(String id) {
    return Shard.isTooLong(id) || !StandardCharsets.UTF_8.newEncoder().canEncode(id);
  }

  private CompletionStage<Boolean> erase(String id) {
    CompletableFuture<Boolean> wasKnown = new CompletableFuture<>();
    erase(id, wasKnown);
    return wasKnown;
  }

  /** Each command removes some rows. All complete one future: a chain would overflow the stack. */
  private void erase(String id, CompletableFuture<Boolean> wasKnown) {
    Shard shard = shards.of(id);
    steps
        .pace()
        .run(BackgroundWork.PURGES, () -> write(shard, shard.erasureOf(id)))
        .whenComplete((reply, failure) -> {
          if (failure != null) {
            wasKnown.completeExceptionally(failure);
          } else if (!reply.getDone().getHasMoreRows()) {
            wasKnown.complete(reply.getDone().getNewest() == 1);
          } else if (steps.nowNanos() - deadlineNanos < 0) {
            erase(id, wasKnown);
          } else {
            wasKnown.completeExceptionally(
                new IllegalStateException(
                    "not all of the entity's data is erased yet: ask for the erasure again"));
          }
        });
  }

  private CompletionStage<Reply> write(Shard shard, Command.Builder command) {
    changed.add(shard.number());
    return shard
        .write(command.build())
        .thenApply(reply -> {
          if (reply.hasRefused()) {
            throw new IllegalStateException(Printable.of(reply.getRefused().getMessage()));
          }
          return reply;
        });
  }

  /** Has the ring group ask all nodes to rewrite the files of the changed shards. */
  private CompletionStage<AdminResult<List<NodeId>>> scrub() {
    return ring.reportErased(changed).thenCompose(this::await);
  }

  /**
   * Waits until all reachable nodes have rewritten their files. If a changed shard moves meanwhile,
   * all are asked again: the new replica may get a log with the entity after its node has finished.
   */
  private CompletionStage<AdminResult<List<NodeId>>> await(RingState asked) {
    RingState newest = ring.newestState();
    RingState now = newest.getVersion() > asked.getVersion() ? newest : asked;
    List<NodeId> nodes = ErasureRecords.nodes(now);
    List<NodeId> left =
        nodes.stream()
            .filter(node -> ErasureRecords.scrubbedBy(now, node) < asked.getErasures().getLast())
            .toList();
    List<NodeId> awaited = left.stream().filter(isReachable).toList();
    long done = (long) nodes.size() - left.size();
    CompletionStage<Void> report =
        job.reportAsync(
            new Progress(
                "nodes that have removed it from their files", done, done + awaited.size()));
    if (awaited.isEmpty() && changed.stream().noneMatch(shard -> hasMoved(shard, asked, now))) {
      if (!left.isEmpty()) { // the nodes that are away still have it in their files
        job.notePartial();
      }
      return report.thenApply(reported -> new AdminResult.Done<>(left));
    } else if (steps.nowNanos() - deadlineNanos >= 0) {
      String why =
          "the entity is erased, but may still be in the files of "
              + (awaited.isEmpty() ? "a moving shard" : awaited)
              + ". They go on removing it; `troupe status` at such a node says what holds it up";
      return report.thenApply(reported -> new AdminResult.Unknown<>(why));
    }
    return report
        .thenCompose(reported -> steps.pause(POLL))
        .thenCompose(paused -> awaited.isEmpty() ? scrub() : await(asked));
  }

  private static boolean hasMoved(int shard, RingState before, RingState now) {
    return !before.getTable().getRows(shard).equals(now.getTable().getRows(shard))
        || now.getMovesList().stream().anyMatch(move -> move.getShard() == shard);
  }
}
