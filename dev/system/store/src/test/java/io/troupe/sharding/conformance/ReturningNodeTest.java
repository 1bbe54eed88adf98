package io.troupe.sharding.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.multijvm.Waiting;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** Asks while one of three nodes comes back. */
class ReturningNodeTest extends Cases {
  private static final EntityTypeKey<Ping> TYPE = EntityTypeKey.create(Ping.class, "Echo");
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration WATCHED = Duration.ofSeconds(15);

  /** Cluster Sharding starts no entity until so many nodes have its type. */
  private static final String TWO_SUFFICE = "pekko.cluster.min-nr-of-members = 2";

  record Ping(ActorRef<String> replyTo) implements Serializable {}

  @Case(soak = true)
  Object no_ask_fails_while_a_node_starts_its_second_type_late(Run shared) {
    return shared.onOwnNodes(
        3,
        node -> TWO_SUFFICE,
        run -> {
          Entity<Ping, ?> echo = echo(new CopyOnWriteArrayList<>());
          run.init(echo);
          run.stop(2);
          assertThat(askAll(run, Run.TIMEOUT)).isZero();

          ActorSystem<?> returned = run.startAgain(2);
          long failed = keepAsking(run, WATCHED);
          run.sharding(returned).init(echo);
          return failed + keepAsking(run, Duration.ofSeconds(5));
        });
  }

  @Case(soak = true)
  Object entities_do_not_notice_workers_that_are_slow_to_stop(Run shared) {
    return shared.onOwnNodes(
        3,
        node -> TWO_SUFFICE,
        run -> {
          List<String> starts = new CopyOnWriteArrayList<>();
          Consumer<ActorSystem<?>> startTypes =
              node -> {
                run.sharding(node).init(echo(starts));
                run.daemons(node)
                    .init(String.class, "slow", 16, number -> Behaviors.ignore(), "stop");
              };
          run.stop(2);
          run.systems().subList(0, 2).forEach(startTypes);
          assertThat(askAll(run, Run.TIMEOUT)).isZero();

          startTypes.accept(run.startAgain(2));
          long failed = keepAsking(run, WATCHED.plusSeconds(5));
          assertThat(starts).as("starts of an entity on one node").doesNotHaveDuplicates();
          return failed;
        });
  }

  private static Entity<Ping, ?> echo(List<String> starts) {
    return Entity.of(
        TYPE,
        entity ->
            Behaviors.setup(context -> {
              starts.add(entity.getEntityId() + " on " + context.getSystem().address());
              return Behaviors.receiveMessage(ping -> {
                ping.replyTo().tell("pong");
                return Behaviors.same();
              });
            }));
  }

  /** Returns how many asks have failed. */
  private static long keepAsking(Run run, Duration time) {
    TestProbe<Object> pace = run.probe();
    long failed = 0;
    for (long start = System.nanoTime(); System.nanoTime() - start < time.toNanos(); ) {
      failed += askAll(run, ASK_TIMEOUT);
      pace.expectNoMessage(Duration.ofMillis(200));
    }
    return failed;
  }

  private static long askAll(Run run, Duration timeout) {
    List<CompletionStage<Boolean>> haveFailed =
        IntStream.range(0, 16)
            .mapToObj(id -> run.entity(TYPE, "e" + id).ask(Ping::new, timeout))
            .map(ask -> ask.handle((pong, failure) -> failure != null))
            .toList();
    return haveFailed.stream().filter(Waiting::get).count();
  }
}
