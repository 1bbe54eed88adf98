package io.troupe.simulator.actors;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.raft.RaftMessage;
import io.troupe.sharding.ReplicatedDaemonProcess;
import java.time.Duration;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hand-overs of shards in which a worker or an entity is slow to stop. */
@Steps.Given(settings = "troupe.sharding.shards = 3")
class SlowStopsTest extends StoreSteps {
  private static final EntityTypeKey<String> SLOW = EntityTypeKey.create(String.class, "Slow");

  private int stopsBegun;
  private int stopsFinished;

  @Test
  void entities_do_not_notice_slow_workers_when_a_node_comes_back() {
    Callers others = comeBack(node -> startWorkers(node, "slow", ofSeconds(30)));

    assertThat(stopsBegun).isPositive();
    assertThat(others.longestWait()).isLessThan(ofMillis(500));
    assertThat(others.mostStartsOfAnEntity()).isOne();
  }

  @Test
  @Tag("full")
  void a_slow_entity_has_its_time_to_stop_while_other_types_are_served() {
    Callers others =
        comeBack(node -> {
          ClusterSharding sharding = world.sharding(node);
          sharding.init(
              Entity.of(SLOW, entity -> stopsAfter(ofSeconds(8))).withStopMessage("stop"));
          for (int id = 0; id < 16; id++) {
            sharding.entityRefFor(SLOW, String.valueOf(id)).tell("start");
          }
        });

    assertThat(stopsFinished).isPositive().isEqualTo(stopsBegun);
    assertThat(others.longestWait()).isLessThan(ofMillis(1_500));
    assertThat(others.mostStartsOfAnEntity()).isLessThanOrEqualTo(2);
  }

  @Test
  @Tag("full")
  void entities_are_served_while_the_slow_workers_of_a_node_that_shuts_down_stop() {
    IntStream.range(0, 3).forEach(node -> startWorkers(node, "slow", ofSeconds(30)));
    Callers others = new Callers(world, "Other").startTypeOn(0, 1, 2).keepSendingFrom(0);
    world.pass(ofSeconds(2));

    world.shutDown(1);
    world.pass(ofSeconds(8));

    assertThat(stopsBegun).isPositive();
    assertThat(others.longestWait()).isLessThan(ofMillis(1_500));
    assertThat(others.mostStartsOfAnEntity()).isEqualTo(2);
  }

  @Test
  @Tag("full")
  void no_entity_stops_if_the_successor_dies_while_the_workers_stop() {
    Callers others = restart(node -> startWorkers(node, "slow", ofSeconds(5)));
    world.await("no hand-over begins", () -> stopsBegun > 0);

    world.kill(1);
    world.pass(ofSeconds(7));

    assertThat(others.mostStartsOfAnEntity()).isZero();
    assertThat(others.longestWait()).isLessThan(ofMillis(500));
    assertThat(IntStream.of(0, 2).map(node -> workersOn(node, "slow")).sum()).isEqualTo(16);
  }

  @Test
  @Tag("full")
  void quick_workers_run_while_slow_ones_stop() {
    restart(node -> {
      startWorkers(node, "slow", ofSeconds(30));
      startWorkers(node, "quick", ofMillis(10));
    });
    world.await("no hand-over begins", () -> stopsBegun > 0);

    world.pass(ofSeconds(3));

    assertThat(IntStream.range(0, 3).map(node -> workersOn(node, "quick")).sum()).isEqualTo(16);
  }

  @Test
  @Tag("full")
  void a_hand_over_that_fails_is_repeated_with_growing_pauses_and_health_names_it() {
    world.lose(parcel -> parcel.has(RaftMessage.TimeoutNow.class));
    Callers others = restart(node -> {});
    world.pass(ofSeconds(60));

    assertThat(others.mostStartsOfAnEntity()).isBetween(2, 5);
    assertThat(world.problemsAt(0)).anyMatch(it -> it.contains("n2 has not taken over in time"));

    world.lose(parcel -> false);
    world.awaitSpreadLeaders(0);
    world.await("a problem stays", () -> world.problemsAt(0).isEmpty());
  }

  @Test
  @Tag("full")
  void an_added_type_does_not_wait_for_the_full_time_of_slow_workers() {
    restart(node -> startWorkers(node, "slow", ofSeconds(30)));
    world.await("no hand-over begins", () -> stopsBegun > 0);

    Callers added = new Callers(world, "Added").startTypeOn(1).keepSendingFrom(1);
    world.pass(ofSeconds(13));

    assertThat(added.longestWait()).isLessThan(ofSeconds(8));
  }

  private int workersOn(int node, String name) {
    return world
        .store(node)
        .shards()
        .hosted()
        .startingWith("sharded-daemon-process-" + name)
        .size();
  }

  private Callers comeBack(IntConsumer startSlowType) {
    Callers others = restart(startSlowType);
    world.awaitSpreadLeaders(0);
    world.pass(ofSeconds(1));
    return others;
  }

  /** Returns the callers of another type, which measure from the restart of the second node. */
  private Callers restart(IntConsumer startSlowType) {
    world.kill(1);
    world.pass(ofSeconds(3));
    IntStream.of(0, 2).forEach(startSlowType);
    Callers others = new Callers(world, "Other").startTypeOn(0, 2).keepSendingFrom(0);
    world.pass(ofSeconds(1));
    others.reset();
    world.node(1).restart();
    startSlowType.accept(1);
    return others.startTypeOn(1);
  }

  private void startWorkers(int node, String name, Duration timeToStop) {
    ReplicatedDaemonProcess.get(world.system(node))
        .init(String.class, name, 16, number -> stopsAfter(timeToStop), "stop");
  }

  private Behavior<String> stopsAfter(Duration time) {
    return Behaviors.receive((context, message) -> {
      if (message.equals("stop")) {
        stopsBegun++;
        context.scheduleOnce(time, context.getSelf(), "finished");
      } else if (message.equals("finished")) {
        stopsFinished++;
        return Behaviors.stopped();
      }
      return Behaviors.same();
    });
  }
}
