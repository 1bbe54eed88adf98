package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.ReplicatedDaemonProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing waits for good, or in silence, for an actor that misses its stop message. */
@Tag("ci")
class StuckStopsTest extends StoreSteps {
  private static final EntityTypeKey<String> SLOW = EntityTypeKey.create(String.class, "Slow");
  private static final Duration SOON = Duration.ofSeconds(3);

  private final List<String> seen = new ArrayList<>();
  private int signals;
  private RetentionCriteria retention = RetentionCriteria.disabled();
  private ActorRef<String> running;
  private Function<EntityContext<String>, Behavior<String>> entities;

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return entities.apply(place);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_entity_that_restarts_in_its_passivation_ends_and_the_next_gets_its_messages(
      boolean backsOff) {
    SupervisorStrategy strategy =
        backsOff
            ? SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(2), Duration.ofSeconds(2), 0)
            : SupervisorStrategy.restart();
    entities = it -> throwing(it, strategy);
    world.tell("a", "passivate");
    world.await("no failure", () -> seen.contains("throws"));
    world.tell("a", "first");
    world.tell("a", "second");
    world.pass(SOON);

    assertThat(seen).containsExactly("starts", "passivate", "throws", "starts", "first", "second");
  }

  /** The answer to the deletion comes during the backoff, and so before the two commands. */
  @ParameterizedTest
  @ValueSource(strings = {"passivate", "stay"})
  void an_answer_to_the_last_incarnation_holds_up_neither_commands_nor_the_stop(String command) {
    retention = RetentionCriteria.snapshotEvery(1, 1).withDeleteEventsOnSnapshot();
    Duration pause = Duration.ofSeconds(1);
    entities = it -> throwing(it, SupervisorStrategy.restartWithBackoff(pause, pause, 0));
    world.tell("a", "stay");
    world.pass(SOON);
    seen.clear();

    world.tell("a", command);
    world.pass(pause.dividedBy(2));
    running.tell("first");
    world.tell("a", "second");
    world.pass(SOON);

    assertThat(seen).containsSubsequence("throws", "first", "second");
  }

  @Test
  @Given(settings = "pekko.persistence.state.plugin = troupe.sharding.durable-state")
  void the_answer_to_the_write_of_a_durable_state_holds_up_no_command_after_a_restart() {
    Duration pause = Duration.ofSeconds(1);
    entities =
        it ->
            Behaviors.supervise(Behaviors.<String>setup(FailingState::new))
                .onFailure(SupervisorStrategy.restartWithBackoff(pause, pause, 0));
    world.tell("a", "fail");
    world.await("no command", () -> seen.contains("fail"));
    world.pass(pause.dividedBy(2));
    running.tell("first");
    running.tell("second");
    world.pass(SOON);

    assertThat(seen).containsExactly("starts", "fail", "starts", "first", "second");
  }

  @Test
  void an_entity_that_misses_its_stop_signal_does_not_hold_up_a_hand_over() {
    entities = it -> missingSignals(1);
    world.tell("a", "work");
    world.await("no message", () -> seen.contains("work"));
    int leader = world.leaderOf("a");
    world.transferLeadership(leader, (leader + 1) % 3);
    world.pass(SOON);

    assertThat(seen).containsExactly("work", "stops");
  }

  @Test
  @Given(
      settings =
          "pekko.cluster.sharding.passivation.default-idle-strategy.idle-entity.timeout = 1s")
  void the_stop_signal_comes_ever_more_rarely_and_health_forgets_an_entity_whose_host_ends() {
    entities = it -> missingSignals(Integer.MAX_VALUE);
    world.tell("a", "work");
    world.pass(Duration.ofSeconds(70));
    assertThat(signals).isBetween(10, 20);
    assertThat(problems()).anyMatch(it -> it.contains("have not stopped"));

    int leader = world.leaderOf("a");
    world.transferLeadership(leader, (leader + 1) % 3);
    world.pass(Duration.ofSeconds(20));

    assertThat(problems()).isEmpty();
  }

  @Test
  void an_entity_with_a_stop_message_gets_it_once_keeps_its_time_and_is_named_after_a_minute() {
    passivateSlowly();
    world.pass(Duration.ofSeconds(55));
    assertThat(problems()).isEmpty();
    world.pass(Duration.ofSeconds(15));
    assertThat(problems())
        .anySatisfy(it -> assertThat(it).contains("1 of type Slow", "passivation-timeout"));
    assertThat(seen).containsExactly("passivate", "stop");

    world.pass(Duration.ofSeconds(15));

    assertThat(seen).containsExactly("passivate", "stop", "finished", "work");
    assertThat(problems()).isEmpty();
  }

  @Test
  @Given(settings = "troupe.sharding.entities.passivation-timeout = 5s")
  void the_passivation_timeout_stops_an_entity_and_the_next_gets_its_messages() {
    passivateSlowly();
    world.pass(Duration.ofSeconds(4));
    assertThat(seen).containsExactly("passivate", "stop");
    world.pass(SOON);
    assertThat(seen).containsExactly("passivate", "stop", "work");
  }

  /** The successor waits for the PostStop of a wrapper, which such a failure must not bypass. */
  @Test
  void a_worker_that_throws_while_it_unstashes_has_a_successor() {
    Behavior<String> worker =
        Behaviors.setup(context ->
            Behaviors.withStash(
                1,
                stash -> {
                  seen.add("starts");
                  stash.stash("early");
                  context.getSelf().tell("ready");
                  return Behaviors.receiveMessage(ready ->
                      stash.unstashAll(
                          Behaviors.receiveMessage(early -> {
                            throw new IllegalStateException("planned");
                          })));
                }));
    for (int node = 0; node < 3; node++) {
      ReplicatedDaemonProcess.get(world.system(node))
          .init(String.class, "workers", 1, number -> worker);
    }
    world.await("the worker has not started again", () -> seen.size() >= 3);
  }

  /** Returns when an entity has got its stop message, and another message waits behind it. */
  private void passivateSlowly() {
    for (int node = 0; node < 3; node++) {
      world.sharding(node).init(Entity.of(SLOW, this::slow).withStopMessage("stop"));
    }
    EntityRef<String> entity = world.sharding(0).entityRefFor(SLOW, "a");
    entity.tell("passivate");
    world.await("no stop message", () -> seen.contains("stop"));
    entity.tell("work");
  }

  private List<String> problems() {
    return Stream.of(0, 1, 2).flatMap(node -> world.problemsAt(node).stream()).toList();
  }

  private Behavior<String> slow(EntityContext<String> entity) {
    return Behaviors.receive((context, message) -> {
      seen.add(message);
      if (message.equals("passivate")) {
        entity.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
      } else if (message.equals("stop")) {
        context.scheduleOnce(Duration.ofSeconds(75), context.getSelf(), "finished");
      }
      return message.equals("finished") ? Behaviors.stopped() : Behaviors.same();
    });
  }

  private Behavior<String> missingSignals(int missed) {
    return Behaviors.receive(
        (context, message) -> {
          seen.add(message);
          return Behaviors.same();
        },
        (context, signal) -> {
          if (signal instanceof PostStop) {
            seen.add("stops");
          }
          return ++signals > missed ? Behaviors.unhandled() : Behaviors.same();
        });
  }

  private Behavior<String> throwing(EntityContext<String> entity, SupervisorStrategy strategy) {
    seen.add("starts");
    return Behaviors.supervise(
            Behaviors.<String>setup(context -> new Throwing(entity, context.getSelf())))
        .onFailure(strategy);
  }

  /** Fails during a write, as it does not handle the end of a child that it watches. */
  private final class FailingState extends DurableStateBehavior<String, String> {
    private final ActorContext<String> context;

    FailingState(ActorContext<String> context) {
      super(PersistenceId.of(StoreWorld.TYPE.name(), "a"));
      this.context = context;
      running = context.getSelf();
      seen.add("starts");
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<String, String>
        commandHandler() {
      return (state, command) -> {
        seen.add(command);
        if (command.equals("fail")) {
          context.watch(context.spawnAnonymous(Behaviors.setup(child -> Behaviors.stopped())));
        }
        return Effect().persist(command);
      };
    }
  }

  /** Gets the stop signal during a write, and throws after that write. */
  private final class Throwing extends EventSourcedBehavior<String, String, String> {
    private final EntityContext<String> entity;
    private final ActorRef<String> self;

    Throwing(EntityContext<String> entity, ActorRef<String> self) {
      super(PersistenceId.of(entity.getEntityTypeKey().name(), entity.getEntityId()));
      this.entity = entity;
      this.self = self;
      running = self;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, command) -> {
        seen.add(command);
        if (command.equals("passivate")) {
          entity.getShard().tell(new ClusterSharding.Passivate<>(self));
        } else if (!command.equals("stay")) {
          return Effect().none();
        }
        return Effect()
            .persist(command)
            .thenRun(() -> {
              seen.add("throws");
              throw new IllegalStateException("planned");
            });
      };
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return retention;
    }
  }
}
