package io.troupe.bench.events;

import io.troupe.bench.driver.OpenLoop;
import io.troupe.sharding.ReplicatedSharding;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.japi.function.Function;

/** The numbered {@link Alarm}s of one type, and what they have done on this node. */
final class Alarms implements Alarm.Listener {
  /** A failing timer counts when it has been tried so often. */
  private static final int FAILURES = 3;

  private final ActorSystem<?> system;
  private final ReplicatedSharding sharding;
  private final EntityTypeKey<Alarm.Command> type;
  private final Set<String> running = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> attempts = new ConcurrentHashMap<>();
  private final LongAdder rung = new LongAdder();
  private volatile boolean isFailing;

  Alarms(ActorSystem<?> system, String name) {
    this.system = system;
    this.sharding = ReplicatedSharding.get(system);
    this.type = EntityTypeKey.create(Alarm.Command.class, name);
  }

  void startWithTimers(boolean isFailing) {
    this.isFailing = isFailing;
    sharding.init(
        Entity.of(type, it -> new Alarm(type, it.getEntityId(), this)), Alarm.effects(type));
  }

  void startRemembered() {
    sharding.init(
        Entity.of(type, it -> new Alarm(type, it.getEntityId(), this))
            .withSettings(ClusterShardingSettings.create(system).withRememberEntities(true)));
  }

  CompletionStage<Long> note(int entity) {
    return ask(entity, Alarm.Note::new);
  }

  CompletionStage<Long> noteOnce(int entity, String key) {
    return sharding
        .entityRefOnce(type, String.valueOf(entity), key)
        .ask(Alarm.Note::new, OpenLoop.FAILED);
  }

  /** Returns when each entity has stored an event. */
  void fill(IntStream entities) {
    askAll(entities, Alarm.Note::new);
  }

  /** Returns when the timer of each entity is set to a time of day. */
  void schedule(IntStream entities, long dueMillis) {
    askAll(entities, replyTo -> new Alarm.Schedule(dueMillis, replyTo));
  }

  private void askAll(IntStream entities, Function<ActorRef<Long>, Alarm.Command> command) {
    Requests.forEach(
        system,
        entities,
        Requests.WRITERS,
        entity -> Requests.patiently(() -> ask(entity, command)));
  }

  private CompletionStage<Long> ask(int entity, Function<ActorRef<Long>, Alarm.Command> command) {
    return sharding.entityRefFor(type, String.valueOf(entity)).ask(command, OpenLoop.FAILED);
  }

  /** Lets the timers succeed, and counts them anew. */
  void stopFailing() {
    rung.reset();
    isFailing = false;
  }

  /** Returns the number of entities that have recovered and not stopped. */
  long running() {
    return running.size();
  }

  /** Returns the number of timers that have fired, or have failed often enough. */
  long rung() {
    return rung.sum();
  }

  @Override
  public void recovered(String id) {
    running.add(id);
  }

  @Override
  public void stopped(String id) {
    running.remove(id);
  }

  @Override
  public void rings(String id) {
    if (isFailing) {
      rung.add(attempts.merge(id, 1, Integer::sum) == FAILURES ? 1 : 0);
      throw new PlannedFailure();
    }
    attempts.remove(id);
    rung.increment();
  }

  /** Has no stack trace, which would fill the log. */
  private static final class PlannedFailure extends RuntimeException {
    PlannedFailure() {
      super("the benchmark lets this timer fail", null, false, false);
    }
  }
}
