package io.troupe.sharding.conformance;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding.Passivate;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;

/** The ways in which typed entities are passivated, and remembered. */
class PassivationTest extends Cases {
  private static final String REMEMBER =
      "remember-entities = on, entity-restart-backoff = 100ms, shard-failure-backoff = 100ms\n";

  /** Starts an entity that notes all. Its stop message is "bye"; it stops a second after that. */
  private static EntityRef<Object> slowToStop(Run run, Observations seen, String settings) {
    return Entities.start(
        run,
        entity ->
            Behaviors.setup(context -> {
              seen.add("started");
              return Behaviors.receive(Object.class)
                  .onAnyMessage(message -> {
                    seen.add(message);
                    return obey(entity, context, message);
                  })
                  .onSignal(PostStop.class, stop -> seen.add("stopped"))
                  .build();
            }),
        type -> type.withStopMessage("bye").withSettings(run.settings(settings)));
  }

  private static Behavior<Object> obey(
      EntityContext<Object> entity, ActorContext<Object> context, Object message) {
    if (message.equals("passivate")) {
      entity.getShard().tell(new Passivate<>(context.getSelf()));
    } else if (message.equals("passivate twice")) {
      obey(entity, context, "passivate");
      obey(entity, context, "passivate");
    } else if (message.equals("passivate a namesake")) {
      entity.getShard().tell(new Passivate<>(context.spawn(Behaviors.ignore(), "a")));
      context.scheduleOnce(Entities.AFTER_IDLING, context.getSelf(), "end");
    } else if (message.equals("bye")) {
      context.scheduleOnce(Entities.AFTER_IDLING, context.getSelf(), "stop");
    }
    return message.equals("stop") ? Behaviors.stopped() : Behaviors.same();
  }

  @Case
  Object messages_wait_for_the_next_incarnation_while_an_entity_is_passivated(Run run) {
    Observations seen = new Observations();
    EntityRef<Object> entity = slowToStop(run, seen, "");
    entity.tell("passivate twice");
    List<Object> all = seen.until("bye");
    Entities.tell(entity, "a", "b");
    all.addAll(seen.until("b"));
    assertThat(all)
        .containsExactly(
            "started", "passivate twice", "bye", "stop", "stopped", "started", "a", "b");
    return all;
  }

  @Case
  Object no_more_than_buffer_size_wait_and_the_rest_is_published_as_dropped(Run run) {
    Observations letters = Entities.deadLetters(run);
    Observations seen = new Observations();
    Behavior<Object> waitsForTheCase =
        Behaviors.receive((context, message) ->
            message.equals("stop")
                ? Behaviors.stopped()
                : seen.add(message.equals("bye") ? context.getSelf() : message));
    EntityRef<Object> entity =
        Entities.start(
            run,
            context ->
                Behaviors.setup(actor -> {
                  context.getShard().tell(new Passivate<>(actor.getSelf()));
                  return waitsForTheCase;
                }),
            type -> type.withStopMessage("bye").withSettings(run.settings("buffer-size = 10")));
    entity.tell("first");
    seen.until("first");
    @SuppressWarnings("unchecked")
    ActorRef<Object> passivated = seen.next(ActorRef.class);
    IntStream.rangeClosed(1, 11).forEach(entity::tell);
    letters.until("Dropped " + new ShardingEnvelope<>("a", 11));
    passivated.tell("stop");
    List<Object> buffered = seen.next(10);
    @SuppressWarnings("unchecked")
    ActorRef<Object> next = seen.next(ActorRef.class);
    next.tell("stop");
    return buffered;
  }

  @Case
  Object only_an_entity_can_be_passivated(Run run) {
    Observations seen = new Observations();
    slowToStop(run, seen, "").tell("passivate a namesake");
    return seen.until("end");
  }

  @Case
  Object a_persistent_entity_finishes_its_commands_before_it_is_passivated(Run run) {
    Observations seen = new Observations();
    EntityRef<Object> entity =
        Entities.start(
            run,
            context ->
                Behaviors.setup(actor -> {
                  List.of("b", "c").forEach(actor.getSelf()::tell);
                  context.getShard().tell(new Passivate<>(actor.getSelf()));
                  return Recorder.create(run, seen);
                }),
            type -> type);
    entity.tell("a");
    List<Object> all = seen.until("stopped");
    assertThat(all).hasSize(4);
    return all.stream().map(note -> note.toString().replaceAll("^[abc] ", "")).toList();
  }

  @Case
  Object an_idle_entity_gets_its_stop_message_and_comes_back(Run run) {
    Observations seen = new Observations();
    EntityRef<Object> entity =
        slowToStop(run, seen, "passivation.default-idle-strategy.idle-entity.timeout = 200ms");
    entity.tell("a");
    List<Object> all = seen.until("stopped");
    entity.tell("b");
    all.addAll(seen.until("b"));
    return all;
  }

  @Case
  Object its_own_timers_do_not_keep_an_entity_active(Run run) {
    Observations seen = new Observations();
    Behavior<Object> ticking =
        Behaviors.withTimers(timers -> {
          timers.startTimerWithFixedDelay("tick", Duration.ofMillis(50));
          return Behaviors.receive(Object.class)
              .onAnyMessage(message -> Behaviors.same())
              .onSignal(PostStop.class, stop -> seen.add("stopped"))
              .build();
        });
    String idle = "passivation.default-idle-strategy.idle-entity.timeout = 500ms";
    Entities.start(run, context -> ticking, type -> type.withSettings(run.settings(idle)))
        .tell("start");
    return seen.next(1);
  }

  @Case
  Object idle_entities_are_looked_for_only_at_the_interval(Run run) {
    Observations seen = new Observations();
    String idle = "passivation.default-idle-strategy.idle-entity { timeout = 50ms, interval = 1h }";
    slowToStop(run, seen, idle).tell("passivate a namesake");
    return seen.until("end");
  }

  @Case
  Object entities_beyond_the_limit_are_passivated(Run run) {
    Set<String> active = activeAfterMany(run, "replacement.policy = least-recently-used");
    untilAsserted(() -> assertThat(active).hasSizeLessThanOrEqualTo(9));
    return List.of(active.contains("0"), active.contains("59"));
  }

  @Case(differs = "pekko.cluster.sharding.passivation")
  Object a_limit_without_a_replacement_policy_is_obeyed(Run run) {
    Set<String> active = activeAfterMany(run, "");
    if (run.isTroupe()) {
      untilAsserted(() -> assertThat(active).hasSizeLessThanOrEqualTo(9));
    }
    return active.contains("0");
  }

  /** Uses 60 entities in turn, of which each node may have 3. Returns a view of the active ones. */
  private static Set<String> activeAfterMany(Run run, String policy) {
    Observations seen = new Observations();
    Set<String> active = ConcurrentHashMap.newKeySet();
    String limit = "passivation { strategy = few, few { active-entity-limit = 3\n %s } }";
    Entities.start(
        run,
        entity ->
            Behaviors.receive(Object.class)
                .onAnyMessage(message -> seen.add(active.add(entity.getEntityId())))
                .onSignal(
                    PostStop.class,
                    stop -> {
                      active.remove(entity.getEntityId());
                      return Behaviors.same();
                    })
                .build(),
        type -> type.withSettings(run.settings(limit.formatted(policy))));
    for (int id = 0; id < 60; id++) {
      Entities.named(run, String.valueOf(id)).tell("use");
      seen.next(1);
    }
    return active;
  }

  @Case
  Object a_remembered_entity_that_stops_itself_starts_again(Run run) {
    Observations seen = new Observations();
    slowToStop(run, seen, REMEMBER).tell("stop");
    return seen.next(4);
  }

  @Case
  Object a_remembered_entity_is_not_passivated_for_being_idle(Run run) {
    Observations seen = new Observations();
    String idle = "passivation.default-idle-strategy.idle-entity.timeout = 100ms";
    slowToStop(run, seen, REMEMBER + idle).tell("passivate a namesake");
    return seen.until("end");
  }

  @Case
  Object a_remembered_entity_that_is_passivated_stays_so(Run run) {
    Observations seen = new Observations();
    slowToStop(run, seen, REMEMBER).tell("passivate");
    List<Object> all = seen.until("stopped");
    run.probe().expectNoMessage(Duration.ofMillis(500));
    return List.of(all, seen.rest());
  }

  /** Both start the remembered entities of a shard again when their parent has stopped. */
  @Case
  Object remembered_entities_start_at_the_constant_rate(Run run) {
    Duration interval = Duration.ofMillis(200);
    String rate =
        """
        entity-recovery-strategy = constant
        entity-recovery-constant-rate-strategy { frequency = 200ms, number-of-entities = 1 }
        """;
    Observations parents = new Observations();
    Behavior<Object> namesItsParent =
        Behaviors.setup(context -> {
          parents.add(Adapter.toClassic(context).parent());
          return Behaviors.receiveMessage(message -> Behaviors.same());
        });
    Entities.start(
        run, entity -> namesItsParent, type -> type.withSettings(run.settings(REMEMBER + rate)));
    IntStream.range(0, 18).forEach(id -> Entities.named(run, "e" + id).tell("start"));
    Map<Object, Integer> sizes = new HashMap<>();
    parents.next(18).forEach(parent -> sizes.merge(parent, 1, Integer::sum));
    Map.Entry<Object, Integer> largest =
        sizes.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();

    long stoppedNanos = System.nanoTime();
    ((org.apache.pekko.actor.ActorRef) largest.getKey())
        .tell(PoisonPill.getInstance(), org.apache.pekko.actor.ActorRef.noSender());
    parents.next(largest.getValue());

    assertThat(Duration.ofNanos(System.nanoTime() - stoppedNanos))
        .isGreaterThan(interval.multipliedBy(largest.getValue() - 2));
    return "all have started, one after the other";
  }
}
