package io.troupe.sharding.internal.admin;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.DeliveryName;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.node.PausedKinds;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.rows.CallsOfKind;
import io.troupe.sharding.internal.proto.rows.DropDelivery;
import io.troupe.sharding.internal.proto.rows.PauseCalls;
import io.troupe.sharding.internal.proto.rows.ReadCalls;
import io.troupe.sharding.internal.proto.rows.StoredCalls;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.rows.CallKinds;
import io.troupe.sharding.spi.DeliveryFilter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pauses, resumes or retries a whole kind of call, for an operator. */
record CallSteering(ActorSystem<?> system, Job job, Shards shards) {
  private static final Logger LOG = LoggerFactory.getLogger(CallSteering.class);

  /**
   * Each shard stores the pause, so that no leader can have a call and lack an earlier pause.
   *
   * @param kind empty for all
   */
  CompletionStage<Done> pause(Optional<String> kind, boolean resumes) {
    return kind.map(this::requireKnown)
        .orElse(completedStage(Done.getInstance()))
        .thenCompose(_ -> store(kind, resumes));
  }

  /** Pauses all calls, and marks the pause as one that no operator has asked for. */
  CompletionStage<?> pauseForRestore() {
    return write("", /* resumes= */ false)
        .thenCompose(_ -> write(CallKinds.RESTORED, /* resumes= */ true));
  }

  private CompletionStage<List<Reply>> write(String kind, boolean resumes) {
    job.beginChanges();
    PauseCalls.Builder pause = PauseCalls.newBuilder().setKind(kind).setResumes(resumes);
    Command command = Command.newBuilder().setPauseCalls(pause).build();
    return Stages.all(shards.all().stream().map(shard -> shard.write(command)));
  }

  private CompletionStage<Done> store(Optional<String> kind, boolean resumes) {
    return write(kind.orElse(""), resumes)
        .thenApply(replies -> {
          if (replies.stream().anyMatch(Reply::hasRefused)) {
            throw new IllegalStateException(
                "at most %d kinds of call can differ from the others: pause or resume all"
                    .formatted(RowLimits.MAX_KINDS_OF_CALL));
          }
          LOG.info(
              "an operator has {} {}",
              resumes ? "resumed" : "paused",
              kind.map(name -> "the calls of the kind " + name).orElse("all calls"));
          return Done.getInstance();
        });
  }

  /**
   * A misspelt name must not look like a pause. The shards are asked only if no node serves the
   * kind, so that one without a leader does not keep the others from pausing.
   */
  private CompletionStage<Done> requireKnown(String kind) {
    Set<String> known = new TreeSet<>(PausedKinds.served(StoreNode.get(system).health()));
    if (known.contains(kind)) {
      return completedStage(Done.getInstance());
    }
    return storedCalls()
        .thenApply(stored -> {
          stored.stream().flatMap(CallSteering::kindsIn).forEach(known::add);
          if (!known.contains(kind)) {
            throw new Refusal(
                "no node serves this kind of call, and none of it waits. "
                    + (known.isEmpty() ? "No kind is known" : "The kinds are " + known));
          }
          return Done.getInstance();
        });
  }

  private CompletionStage<List<StoredCalls>> storedCalls() {
    Query.Builder query = Query.newBuilder().setCalls(ReadCalls.getDefaultInstance());
    return Stages.all(
        shards.all().stream().map(it -> it.readRows(query).thenApply(Reply::getCalls)));
  }

  private static Stream<String> kindsIn(StoredCalls shard) {
    return Stream.concat(
        shard.getKindsList().stream().map(CallsOfKind::getKind),
        CallKinds.namedIn(shard.getPaused()).stream());
  }

  /**
   * Goes through the stuck calls that were made before now, and returns how many it has retried.
   * Blocks.
   */
  long retry(String kind) {

    Blocking.await(requireKnown(kind));
    if (Blocking.await(storedCalls()).stream()
        .anyMatch(shard -> CallKinds.isPaused(shard.getPaused(), kind))) {
      throw new Refusal("this kind of call is paused: resume it first");
    }
    Optional<String> any = Optional.empty();
    DeliveryFilter filter =
        new DeliveryFilter(any, any, any, Optional.empty(), any, Optional.of(kind));
    long startMillis = StoreNode.get(system).run().currentMillis();
    long retried = 0;
    Optional<String> next = Optional.empty();
    do {
      StuckSearch.Found page =
          Blocking.await(
              StuckSearch.begin(system, filter, next, DeliveryDrop.MAX_NAMES)
                  .orElseThrow(() -> new Refusal("this store is not open yet: ask again")));
      if (!page.silentShards().isEmpty()) {
        throw new IllegalStateException("the shards " + page.silentShards() + " do not answer");
      }
      retried += retry(page);
      next =
          page.next().filter(it -> page.items().stream().allMatch(c -> c.getDue() <= startMillis));
    } while (next.isPresent());
    return retried;
  }

  private int retry(StuckSearch.Found page) {
    List<DeliveryName> names =
        page.items().stream()
            .map(it -> new DeliveryName(it.getId().getPersistenceId(), it.getId().getNumber()))
            .toList();
    if (names.isEmpty()) {
      return 0;
    }
    AdminResult<List<DeliveryName>> result =
        Blocking.await(new DeliveryDrop(job, shards, DropDelivery.Action.RETRY).many(names));
    return result.match(done -> done.value().size(), ended -> 0, unknown -> 0);
  }
}
