package io.troupe.sharding.internal.entity.delivery;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.common.NodeRun;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.SendSeen;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.EntityTypes;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the {@link ShardDeliveries} of all shards on this node. Commits and deadlines wake it; it
 * does nothing while no send or timer is due.
 */
public final class DeliveryActor {
  private static final Logger LOG = LoggerFactory.getLogger(DeliveryActor.class);

  /** The attempts of all shards together: few enough that other commands wait only briefly. */
  private static final int WINDOW_OF_NODE = 384;

  private static final int MIN_WINDOW = 8;
  private static final int MAX_WINDOW = 128;

  /** The actor looks at the clock at least so often while a timer waits, as the clock may jump. */
  private static final long LONGEST_SLEEP_MILLIS = 5_000;

  /** A send or a timer is logged at this failure. The first ones are usual in a failover. */
  private static final int FAILURE_TO_LOG = 3;

  /** A step in the actor. */
  public record Step(Runnable task)
      implements DeadLetterSuppression, NoSerializationVerificationNeeded {}

  private final ActorContext<Step> context;
  private final NodeRun run;
  private final Attempts attempts;
  private final List<ShardDeliveries> shards = new ArrayList<>();
  private int ledShards;
  private long wakeAtMillis = WaitingDeliveries.NEVER;
  private @Nullable Cancellable wake;
  private long nextLogNanos;

  private DeliveryActor(ActorContext<Step> context, NodeRun run, Attempts attempts) {
    this.context = context;
    this.run = run;
    this.attempts = attempts;
    this.nextLogNanos = run.clock().getAsLong();
  }

  /**
   * Returns the actor's behavior.
   *
   * @param regions finds this node's region for a type
   */
  public static Behavior<Step> create(
      NodeRun run,
      ShardAccess access,
      Function<String, Optional<org.apache.pekko.actor.ActorRef>> regions) {
    return Behaviors.setup(
        context -> {
          DeliveryActor actor = new DeliveryActor(context, run, new Attempts(regions, run, access));
          ActorRef<Step> self = context.getSelf();
          access
              .open()
              .thenAccept(open -> self.tell(new Step(() -> open.all().forEach(actor::add))));
          return Behaviors.receiveMessage(
              step -> {
                step.task().run();
                return Behaviors.same();
              });
        });
  }

  private void add(Shard shard) {
    OfShard part = new OfShard(context.getSelf(), shard);
    shards.add(part.deliveries);
    shard.link().watchDeliveries(part::onChange);
    shard.group().watchLeader(now -> part.onLeader(now.isOf(run.self())));
  }

  /** Not by a timer of this actor, which a test's manual time would stop. */
  private void advance(ShardDeliveries shard) {
    long due = shard.advance();
    if (due == WaitingDeliveries.NEVER) {
      return;
    }
    long now = run.currentMillis();
    long at = Math.min(due, now + LONGEST_SLEEP_MILLIS);
    if (at < wakeAtMillis) {
      if (wake != null) {
        wake.cancel();
      }
      wakeAtMillis = at;
      ActorRef<Step> self = context.getSelf();
      wake =
          run.scheduler()
              .scheduleOnce(
                  Duration.ofMillis(Math.max(1, at - now)),
                  () -> self.tell(new Step(this::onWake)),
                  context.getExecutionContext());
    }
  }

  private void onWake() {
    wakeAtMillis = WaitingDeliveries.NEVER;
    shards.forEach(this::advance);
  }

  private void log(Delivery delivery, String why) {
    long now = run.clock().getAsLong();
    if (delivery.getFailures() + 1 == FAILURE_TO_LOG && now - nextLogNanos >= 0) {
      nextLogNanos = now + TimeUnit.SECONDS.toNanos(1);
      LOG.warn(
          "a {} for an entity of type {} has failed {} times, and is tried until it succeeds or is"
              + " dropped: {}",
          delivery.getId().hasReceiver() ? "send" : "timer",
          Printable.of(EntityTypes.of(Attempts.receiverOf(delivery.getId()))),
          FAILURE_TO_LOG,
          Printable.of(why));
    }
  }

  /** Connects one shard with the actor. */
  private final class OfShard implements ShardDeliveries.Owner {
    private final ActorRef<Step> self;
    private final ShardDeliveries deliveries;
    private final AtomicBoolean isTold = new AtomicBoolean();
    private volatile boolean leads;

    private OfShard(ActorRef<Step> self, Shard shard) {
      this.self = self;
      this.deliveries = new ShardDeliveries(shard, this);
    }

    /** Runs a task in the actor, and then whatever has become possible. Any thread may call it. */
    private void step(Runnable task) {
      self.tell(
          new Step(
              () -> {
                task.run();
                advance(deliveries);
              }));
    }

    private void onChange() {
      if (leads && !isTold.getAndSet(true)) {
        step(
            () -> {
              isTold.set(false);
              deliveries.noteChange();
            });
      }
    }

    private void onLeader(boolean isSelf) {
      leads = isSelf;
      step(
          () -> {
            deliveries.setLeader(isSelf);
            ledShards = (int) shards.stream().filter(ShardDeliveries::isLeader).count();
          });
    }

    @Override
    public int window() {
      return Math.max(MIN_WINDOW, Math.min(WINDOW_OF_NODE / Math.max(1, ledShards), MAX_WINDOW));
    }

    @Override
    public long nowMillis() {
      return run.currentMillis();
    }

    @Override
    public long nowNanos() {
      return run.clock().getAsLong();
    }

    @Override
    public CompletionStage<Optional<String>> attempt(Delivery delivery, SendSeen seen) {
      CompletionStage<Optional<String>> failure = attempts.make(delivery, seen);
      failure.thenAccept(why -> why.ifPresent(it -> step(() -> log(delivery, it))));
      return failure;
    }

    @Override
    public <T> void whenDone(CompletionStage<T> request, Consumer<Optional<T>> next) {
      request.whenComplete(
          (result, failure) -> step(() -> next.accept(Optional.ofNullable(result))));
    }
  }
}
