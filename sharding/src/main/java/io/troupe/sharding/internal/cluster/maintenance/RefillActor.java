package io.troupe.sharding.internal.cluster.maintenance;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.database.Opening;
import io.troupe.sharding.internal.shard.database.ShardDatabase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the replicas of this node after each opening of the database, until all have a state.
 * They get it by themselves; this actor says how far they are, and has the damaged copies deleted
 * at the end. Blocks on files.
 */
final class RefillActor extends AbstractBehavior<RefillActor.Event> {
  private static final Logger LOG = LoggerFactory.getLogger(RefillActor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The messages to this actor. */
  sealed interface Event {}

  private record Tick() implements Event {}

  /** The number of replicas that lack their state, for one opening of the database. */
  private record Counted(Opening opening, long lacking, int all) implements Event {}

  /** A replica has stopped, and did not answer. */
  private record NotCounted() implements Event {}

  /**
   * The dependencies of this actor.
   *
   * @param onRefill told each second whether this node is being filled, once that is known
   */
  record Setup(
      ShardDatabase database, ReplicaHost host, List<Shard> shards, Consumer<Boolean> onRefill) {}

  private final Setup setup;

  /** The last opening on which all replicas had a state. */
  private @Nullable Opening whole;

  private long lacking;
  private boolean isCounting;

  private RefillActor(ActorContext<Event> context, Setup setup) {
    super(context);
    this.setup = setup;
  }

  static Behavior<Event> create(Setup setup) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          timers.startTimerWithFixedDelay(new Tick(), INTERVAL);
          return new RefillActor(context, setup);
        }));
  }

  @Override
  public Receive<Event> createReceive() {
    return newReceiveBuilder()
        .onMessage(Tick.class, tick -> onTick())
        .onMessage(Counted.class, this::onCounted)
        .onMessage(NotCounted.class, none -> onNotCounted())
        .build();
  }

  private Behavior<Event> onTick() {
    boolean isRefilled = lacking > 0 || setup.database().isRefilled();
    if (isRefilled || whole != null) {
      setup.onRefill().accept(isRefilled);
    }
    if (isRefilled && held().isEmpty()) {
      openWithoutReplicas();
    }
    setup
        .database()
        .inUse()
        .filter(now -> !now.equals(whole) && !isCounting)
        .ifPresent(this::count);
    return this;
  }

  /** Replicas open a rebuilt database. Without any, its damaged copy would stay until a restart. */
  private void openWithoutReplicas() {
    try {
      setup.database().openIfRebuilt();
    } catch (JournalException notYet) {
      LOG.debug("The rebuilt database does not open yet: {}", notYet.toString());
    }
  }

  private List<Shard> held() {
    return setup.shards().stream()
        .filter(shard -> setup.host().hasReplica(shard.group().id()))
        .toList();
  }

  /** Replicas are asked only when they run on this opening: others speak of an earlier one. */
  private void count(Opening opening) {
    List<Shard> held = held();
    if (!held.stream().allMatch(shard -> opening.hasMachine(shard.number()))) {
      return;
    }
    CompletableFuture<Long> count = CompletableFuture.completedFuture(0L);
    for (Shard shard : held) {
      count =
          count.thenCombine(
              shard.group().status(), (sum, status) -> status.lacksState() ? sum + 1 : sum);
    }
    isCounting = true;
    getContext()
        .pipeToSelf(
            count,
            (sum, failure) ->
                failure == null ? new Counted(opening, sum, held.size()) : new NotCounted());
  }

  private Behavior<Event> onNotCounted() {
    isCounting = false;
    return this;
  }

  private Behavior<Event> onCounted(Counted counted) {
    isCounting = false;
    if (counted.lacking() != lacking) {
      lacking = counted.lacking();
      LOG.info(
          "{} of the {} shards on this node have their state again",
          counted.all() - lacking,
          counted.all());
    }
    if (lacking == 0) {
      try {
        setup.database().deleteCopies(counted.opening());
        whole = setup.database().isRefilled() ? null : counted.opening();
      } catch (IOException failed) {
        LOG.warn(
            "The damaged database that was set aside could not be deleted yet: {}",
            failed.toString());
      }
    }
    return this;
  }
}
