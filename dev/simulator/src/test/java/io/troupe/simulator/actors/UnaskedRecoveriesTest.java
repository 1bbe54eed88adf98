package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A caller's entity does not queue for a permit behind entities that nobody has asked for. */
@Tag("full")
class UnaskedRecoveriesTest extends StoreSteps {
  private static final EntityTypeKey<String> ALARM = EntityTypeKey.create(String.class, "Alarm");
  private static final int PERMITS = 50;
  private static final int ENTITIES = 200;
  private static final Duration DELAY = Duration.ofSeconds(5);

  /** The entities that have started and have not recovered yet, on each node. */
  private final Map<ActorSystem<?>, Integer> recovering = new HashMap<>();

  private final Set<String> recovered = new HashSet<>();
  private int mostRecovering;

  @ParameterizedTest
  @ValueSource(strings = {"kill", "hand-over", "restart of all", "stop of all entities"})
  @Given(
      settings = "pekko.cluster.sharding { remember-entities = on, entity-restart-backoff = 1s }")
  void remembered_entities_leave_permits_free_after_a(String change) {
    startAll("note");
    int leader = world.shardsAt(0).get(0).leader().map(world.nodes()::indexOf).orElseThrow();
    long moved =
        recovered.stream().filter(id -> world.shards(0).numberOf("Alarm|" + id) == 0).count();
    forgetRecoveries();

    switch (change) {
      case "kill" -> world.kill(leader);
      case "hand-over" -> world.shutDown(leader);
      case "stop of all entities" -> tellAll("stop");
      default -> restartAllAfter(Duration.ZERO);
    }

    world.await("remembered entities do not start", () -> recovered.size() >= moved);
    assertThat(mostRecovering).isLessThan(PERMITS);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void a_flood_of_timers_leaves_permits_free_beside_callers_after_an_outage_of(int seconds) {
    startAll("set");
    forgetRecoveries();

    restartAllAfter(Duration.ofSeconds(seconds));
    for (int round = 0; round < 400 && recovered.size() < ENTITIES; round++) {
      for (int node = 0; node < 3; node++) {
        world.tellFrom(node, "other", "call");
      }
      world.runAll();
      world.pass(Duration.ofMillis(50));
    }

    assertThat(recovered).hasSize(ENTITIES);
    assertThat(mostRecovering).isLessThan(PERMITS);
  }

  private void startAll(String command) {
    initType();
    tellAll(command);
    world.await("entities do not start", () -> recovered.size() == ENTITIES);
    world.pass(Duration.ofSeconds(1));
  }

  private void tellAll(String command) {
    ReplicatedSharding sharding = world.sharding(0);
    for (int id = 0; id < ENTITIES; id++) {
      sharding.entityRefFor(ALARM, "e" + id).tell(command);
    }
    world.runAll();
  }

  private void forgetRecoveries() {
    recovered.clear();
    mostRecovering = 0;
  }

  private void restartAllAfter(Duration pause) {
    world.all().forEach(node -> node.crash(Loss.NOTHING));
    world.pass(pause);
    world.all().forEach(ActorNode::restart);
    initType();
  }

  private void initType() {
    for (int node = 0; node < 3; node++) {
      world
          .sharding(node)
          .init(
              Entity.of(ALARM, it -> alarm(it.getEntityId())),
              DurableEffects.ofEvents(ALARM, String.class, String.class)
                  .on(
                      String.class,
                      (state, event, out) -> {
                        if (event.equals("set")) {
                          out.schedule("alarm", DELAY, "ring");
                        }
                      }));
    }
    world.runAll();
  }

  private Behavior<String> alarm(String id) {
    return Behaviors.setup(context -> {
      mostRecovering =
          Math.max(mostRecovering, recovering.merge(context.getSystem(), 1, Integer::sum));
      return new EventSourcedBehavior<String, String, String>(PersistenceId.of(ALARM.name(), id)) {
        @Override
        public String emptyState() {
          return "";
        }

        @Override
        public CommandHandler<String, String, String> commandHandler() {
          return (state, command) ->
              command.equals("stop") ? Effect().stop() : Effect().persist(command);
        }

        @Override
        public EventHandler<String, String> eventHandler() {
          return (state, event) -> event;
        }

        @Override
        public SignalHandler<String> signalHandler() {
          return newSignalHandlerBuilder()
              .onSignal(
                  RecoveryCompleted.instance(),
                  state -> {
                    recovering.merge(context.getSystem(), -1, Integer::sum);
                    recovered.add(id);
                  })
              .build();
        }
      };
    });
  }
}
