package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilPresent;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.sharding.spi.StoreListener;
import io.troupe.sharding.spi.StoreMetrics;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without shards asks an entity much faster than that answers. */
@Tag("soak")
class OverloadedGuestTest {
  private static final EntityTypeKey<Object> TYPE = EntityTypeKey.create(Object.class, "Clerk");
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration TICK = Duration.ofMillis(10);
  private static final int ANSWERS_PER_TICK = 5;

  private record Question(ActorRef<String> replyTo) implements Serializable {}

  private static Behavior<Object> clerk() {
    return Behaviors.withTimers(timers -> {
      timers.startTimerAtFixedRate("tick", TICK);
      ArrayDeque<Question> waiting = new ArrayDeque<>();
      return Behaviors.receiveMessage(message -> {
        if (message instanceof Question question) {
          waiting.add(question);
        } else {
          for (int i = 0; i < ANSWERS_PER_TICK && !waiting.isEmpty(); i++) {
            waiting.remove().replyTo().tell("answer");
          }
        }
        return Behaviors.same();
      });
    });
  }

  @Test
  void its_asks_are_refused_at_once_and_are_answered_again_afterwards(@TempDir Path directory) {
    try (Rig cluster = Rig.of(1, directory).start()) {
      ActorSystem<?> guest = cluster.start("guest", NodeSettings.GUEST);
      ReplicatedSharding.get(cluster.system("node-1")).init(Entity.of(TYPE, context -> clerk()));
      ReplicatedSharding.get(guest).init(Entity.of(TYPE, context -> clerk()));
      EntityRef<Object> clerk = ReplicatedSharding.get(guest).entityRefFor(TYPE, "a");
      get(clerk.<String>ask(Question::new, PATIENCE));
      CompletableFuture<String> counted = new CompletableFuture<>();
      StoreMetrics.get(guest)
          .addListener(
              new StoreListener() {
                @Override
                public void askRefused(String type) {
                  counted.complete(type);
                }
              });
      CompletableFuture<Throwable> refused = new CompletableFuture<>();

      Cancellable overload =
          guest
              .scheduler()
              .scheduleAtFixedRate(
                  TICK, TICK, () -> askTenTimesTooMany(clerk, refused), guest.executionContext());
      assertThat(refused).succeedsWithin(PATIENCE);
      overload.cancel();
      assertThat(counted).isCompletedWithValue(clerk.getTypeKey().name());

      untilPresent(
          "an ask is answered in time",
          () ->
              get(
                  clerk
                      .<String>ask(Question::new, TIMEOUT)
                      .handle((answer, failure) -> Optional.ofNullable(answer))));
    }
  }

  private static void askTenTimesTooMany(
      EntityRef<Object> clerk, CompletableFuture<Throwable> refused) {
    for (int i = 0; i < 10 * ANSWERS_PER_TICK; i++) {
      clerk
          .<String>ask(Question::new, TIMEOUT)
          .whenComplete((answer, failure) -> {
            if (failure instanceof AskRefusedException) {
              refused.complete(failure);
            }
          });
    }
  }
}
