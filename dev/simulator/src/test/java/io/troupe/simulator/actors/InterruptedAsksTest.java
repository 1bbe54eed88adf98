package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.troupe.sharding.AskInterruptedException;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.simulator.actors.Tellers.Command;
import io.troupe.simulator.actors.Tellers.Ignore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.util.Timeout;
import org.junit.jupiter.api.Test;
import scala.reflect.ClassTag;

/** The asks that Pekko makes to an entity whose node dies. */
@Steps.Given(settings = StoreSteps.JAVA_SERIALIZATION)
class InterruptedAsksTest extends StoreSteps {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Map<String, CompletableFuture<Object>> asks = new TreeMap<>();
  private final Map<String, Throwable> failures = new TreeMap<>();

  @Test
  @OwnWorld
  void they_fail_at_the_failover_unless_another_actor_was_asked() {
    run(3, "", this::askAndKillHost);

    assertThat(failures()).containsOnlyKeys("context", "entity", "region", "classic");
    assertThat(failures.values()).hasOnlyElementsOfType(AskInterruptedException.class);
  }

  @Test
  @OwnWorld
  void they_wait_for_their_timeout_if_the_setting_says_so() {
    run(3, "troupe.sharding.entities.interrupt-asks = off", this::askAndKillHost);

    assertThat(failures()).isEmpty();
  }

  private void askAndKillHost() {
    awaitHolders(3);
    List<ActorRef<ShardingEnvelope<Command>>> regions = new ArrayList<>();
    IntStream.range(0, 3).forEach(node -> regions.add(new Tellers().init(world.system(node))));
    world.pass(Duration.ofSeconds(10));
    int host = world.leaderOfPersistenceId("Teller|a b");
    int asker = (host + 1) % 3;

    askInAllWays(world.system(asker), regions.get(asker));
    world.pass(Duration.ofSeconds(2));
    assertThat(failures()).isEmpty();

    world.kill(host);
    world.pass(Duration.ofSeconds(10));
  }

  private void askInAllWays(ActorSystem<?> system, ActorRef<ShardingEnvelope<Command>> region) {
    EntityRef<Command> entity = ReplicatedSharding.get(system).entityRefFor(Tellers.TYPE, "a b");
    Behavior<String> asking =
        Behaviors.setup(context -> {
          // The call for Java goes on in a thread that the simulation does not have.
          context
              .asScala()
              .<Command, Object>ask(
                  entity,
                  Ignore::new,
                  outcome -> {
                    failures.put("context", outcome.failed().get());
                    return "ended";
                  },
                  Timeout.create(TIMEOUT),
                  ClassTag.Object());
          return Behaviors.ignore();
        });
    system.systemActorOf(asking, "asking", Props.empty());
    Behavior<Command> passingOn =
        Behaviors.receiveMessage(command -> {
          entity.tell(command);
          return Behaviors.same();
        });
    ActorRef<Command> other = system.systemActorOf(passingOn, "passing-on", Props.empty());

    note("entity", AskPattern.ask(entity, Ignore::new, TIMEOUT, system.scheduler()));
    note("other", AskPattern.ask(other, Ignore::new, TIMEOUT, system.scheduler()));
    note(
        "region",
        AskPattern.ask(
            region,
            replyTo -> new ShardingEnvelope<>("a b", new Ignore(replyTo)),
            TIMEOUT,
            system.scheduler()));
    note(
        "classic",
        Patterns.ask(
            Adapter.toClassic(region), new ShardingEnvelope<>("a b", new Ignore(null)), TIMEOUT));
  }

  private void note(String way, CompletionStage<Object> ask) {
    asks.put(way, ask.toCompletableFuture());
  }

  private Map<String, Throwable> failures() {
    asks.forEach((way, ask) -> {
      if (ask.isDone()) {
        failures.put(way, catchThrowable(ask::join).getCause());
      }
    });
    return failures;
  }
}
