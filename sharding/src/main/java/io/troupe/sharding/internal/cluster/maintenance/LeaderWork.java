package io.troupe.sharding.internal.cluster.maintenance;

import io.troupe.actors.Leadership;
import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Owns the background work of the shards that this node leads: deliveries, the builds of views, and
 * the expiry of receipts. A {@link Duty} is made when a term as leader begins, and ends with that
 * term. All duties of a node run in one actor, so they need no locks, and must not block or run
 * users' code. Thread-safe.
 */
public final class LeaderWork implements Executor {
  /** One kind of work, for one shard and one term. */
  public interface Duty {
    /** Begins what can begin. Called at the start, and after each task, answer and alarm. */
    void advance();

    /**
     * Begins all that is due, without the pauses that only save work, and returns what is left.
     * Called only while a test lets time pass.
     */
    default Rest hurry() {
      return Rest.IDLE;
    }

    /** The term is over. No further task of this duty runs. */
    default void end() {}
  }

  private record Task(Runnable code)
      implements DeadLetterSuppression, NoSerializationVerificationNeeded {}

  private final ActorRef<Task> actor;
  private final Shard.Shared shared;
  private volatile Predicate<Duration> finisher = left -> true;

  // These belong to the actor.
  private final List<Function<Lead, Duty>> kinds = new ArrayList<>();
  private final Map<Shard, Term> terms = new LinkedHashMap<>();

  private record Term(long number, List<Lead> leads) {}

  public LeaderWork(ActorSystem<?> system, Shard.Shared shared) {
    this.shared = shared;
    this.actor =
        SystemActors.start(
            system,
            Behaviors.<Task>receive((_, task) -> {
              task.code().run();
              return Behaviors.same();
            }),
            "troupe-leader-work",
            ShardingDispatcher.SELECTOR);
  }

  /** Call it once, when the shards are open. */
  public void follow(List<Shard> shards) {
    shards.forEach(shard -> shard.group().watchLeader(now -> execute(() -> onLeader(shard, now))));
  }

  /** Adds a kind of duty, also for the shards that this node leads already. */
  public void add(Function<Lead, Duty> kind) {
    execute(() -> {
      kinds.add(kind);
      terms.forEach((shard, term) -> term.leads().add(begin(shard, term, kind)));
    });
  }

  /** Has all duties look for work. */
  public void wakeAll() {
    execute(() -> terms.values().forEach(term -> term.leads().forEach(Lead::wake)));
  }

  /** Has all duties {@link Duty#hurry}. The result has each shard that this node leads. */
  public CompletionStage<Map<Shard, Rest>> hurry() {
    return CompletableFuture.supplyAsync(
        () -> {
          Map<Shard, Rest> rests = new LinkedHashMap<>();
          terms.forEach((shard, term) ->
              rests.put(
                  shard,
                  term.leads().stream()
                      .map(lead -> Objects.requireNonNull(lead.duty).hurry())
                      .reduce(Rest.IDLE, Rest::plus)));
          return rests;
        },
        this);
  }

  /** Sets what answers {@link #finish}. It runs where the duties run. */
  public void finishWith(Predicate<Duration> step) {
    finisher = step;
  }

  /**
   * Takes a step in ending the work that a stop of the node would cut off, and says whether the
   * node may stop. Repeat it until then.
   *
   * @param left the longest time that the stop will still wait
   */
  public CompletionStage<Boolean> finish(Duration left) {
    return CompletableFuture.supplyAsync(() -> finisher.test(left), this);
  }

  /** Runs a task where the duties run, whichever shards this node leads. */
  @Override
  public void execute(Runnable task) {
    actor.tell(new Task(task));
  }

  /** Runs such a task later. A timer of the actor would stop under a test's manual time. */
  public Cancellable schedule(Duration delay, Runnable task) {
    return shared.scheduler().scheduleOnce(delay, () -> execute(task), shared.executor());
  }

  private void onLeader(Shard shard, Leadership now) {
    boolean leads = now.isOf(shared.self());
    Term last = terms.get(shard);
    if (last != null && (!leads || last.number() != now.term())) {
      terms.remove(shard);
      last.leads().forEach(Lead::end);
    }
    if (leads && !terms.containsKey(shard)) {
      Term term = new Term(now.term(), new ArrayList<>());
      terms.put(shard, term);
      kinds.forEach(kind -> term.leads().add(begin(shard, term, kind)));
    }
  }

  private Lead begin(Shard shard, Term term, Function<Lead, Duty> kind) {
    Lead lead = new Lead(shard, term.number());
    lead.duty = kind.apply(lead);
    lead.wake();
    return lead;
  }

  /** A duty's access to its term. Tasks and answers that come after the term are dropped. */
  public final class Lead implements Executor {
    private final Shard shard;
    private final long term;
    private final long sinceNanos = shared.clock().getAsLong();
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private @Nullable Duty duty;
    private @Nullable Cancellable alarm;
    private long alarmNanos;

    private Lead(Shard shard, long term) {
      this.term = term;
      this.shard = shard;
    }

    public Shard shard() {
      return shard;
    }

    public long term() {
      return term;
    }

    /** Returns when the duty began, by the monotonic clock. */
    public long sinceNanos() {
      return sinceNanos;
    }

    /** Any thread may call it. */
    @Override
    public void execute(Runnable task) {
      LeaderWork.this.execute(() -> runNow(task));
    }

    private void runNow(Runnable task) {
      if (duty != null) {
        task.run();
        duty.advance();
      }
    }

    /** Has {@link Duty#advance} called soon. Any thread may call it. */
    public void wake() {
      if (!isWoken.getAndSet(true)) {
        execute(() -> isWoken.set(false));
      }
    }

    /** Has {@link Duty#advance} called within a time. Only the earliest alarm is kept. */
    public void wakeWithin(long nanos) {
      long at = shared.clock().getAsLong() + nanos;
      long precision = TimeUnit.MILLISECONDS.toNanos(1);
      if (alarm == null || alarmNanos - at > precision) {
        cancelAlarm();
        alarmNanos = at;
        alarm =
            schedule(Duration.ofNanos(Math.max(precision, nanos)), () -> runNow(this::cancelAlarm));
      }
    }

    private void cancelAlarm() {
      if (alarm != null) {
        alarm.cancel();
        alarm = null;
      }
    }

    /** Gives the duty the result of a request, or the cause of its failure. */
    public <T> void whenDone(
        CompletionStage<T> request, Consumer<T> onResult, Consumer<Throwable> onFailure) {
      request.whenComplete((result, failure) ->
          execute(
              failure == null
                  ? () -> onResult.accept(result)
                  : () -> onFailure.accept(Stages.causeOf(failure))));
    }

    private void end() {
      cancelAlarm();
      Objects.requireNonNull(duty).end();
      duty = null;
    }
  }
}
