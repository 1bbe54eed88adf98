package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.ReplicatedLease;
import io.troupe.sharding.ReplicatedSingleton;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.Test;

/** Leases and singletons through single faults, in virtual time. */
class LeaseFaultsTest {
  private static final String NAME = "billing";
  private static final String SETTINGS =
      """
      impatient {
        lease-class = io.troupe.sharding.ReplicatedLease
        heartbeat-timeout = 100ms, heartbeat-interval = 20ms
      }
      """;

  @Test
  void a_paused_holder_knows_of_its_loss_before_another_owner_has_the_lease() {
    run(
        world -> {
          List<Optional<Throwable>> losses = new ArrayList<>();
          assertThat(world.get(lease(world, 0).acquire(losses::add))).isTrue();
          long first = token(world, 0);
          assertThat(world.get(lease(world, 1).acquire())).isFalse();
          world.pass(Duration.ofSeconds(15));
          assertThat(world.get(lease(world, 1).acquire())).as("renewed meanwhile").isFalse();
          assertThat(token(world, 0)).isEqualTo(first);

          world.all().get(0).pause();
          long pausedNanos = world.time().nowNanos();
          while (lease(world, 0).checkLease()) {
            assertThat(world.get(lease(world, 1).acquire())).isFalse();
            world.pass(Duration.ofMillis(200));
          }
          insist(world, 1);

          assertThat(Duration.ofNanos(world.time().nowNanos() - pausedNanos))
              .isBetween(Duration.ofSeconds(8), Duration.ofSeconds(13));
          assertThat(token(world, 1)).isGreaterThan(first);
          world.all().get(0).resume();
          world.pass(Duration.ofSeconds(3));
          assertThat(losses).hasSize(1);
          assertThat(losses.get(0).orElseThrow()).hasMessageContaining("billing", "is lost");
          assertThat(world.get(lease(world, 0).release())).isTrue();
          assertThat(world.get(lease(world, 0).acquire())).isFalse();
          assertThat(lease(world, 1).checkLease()).isTrue();
        });
  }

  @Test
  void a_dead_holders_lease_goes_to_an_owner_that_tries_once_after_a_failover() {
    run(
        world -> {
          int holder = leader(world, "troupe-lease|" + NAME);
          insist(world, holder);
          world.all().get(holder).crash(Loss.NOTHING);

          world.pass(Duration.ofMillis(9_500));
          assertThat(tryOnce(world, (holder + 1) % 3)).isFalse();
          world.pass(Duration.ofSeconds(2));
          assertThat(tryOnce(world, (holder + 2) % 3)).isTrue();
        });
  }

  @Test
  void a_dead_holders_lease_goes_to_a_node_that_has_just_started() {
    run(
        world -> {
          insist(world, 0);
          world.all().get(0).crash(Loss.NOTHING);
          world.pass(Duration.ofSeconds(12));
          restartAll(world);
          assertThat(tryOnce(world, 0)).as("the expiry is stored").isTrue();

          restartAll(world);
          assertThat(tryOnce(world, 1)).as("no clock tells for how long all were down").isFalse();
          world.pass(Duration.ofSeconds(11));
          assertThat(tryOnce(world, 2)).isTrue();
        });
  }

  @Test
  void wrong_times_of_day_neither_end_a_lease_nor_prolong_it() {
    run(
        world -> {
          insist(world, 0);
          long token = token(world, 0);
          for (int days : List.of(-3, 3)) {
            world.setTimeOfDayError(0, Duration.ofDays(days));
            world.setTimeOfDayError(1, Duration.ofDays(-days));
            world.pass(Duration.ofSeconds(12));
            assertThat(tryOnce(world, 1)).isFalse();
            assertThat(token(world, 0)).isEqualTo(token);
          }

          world.all().get(0).crash(Loss.NOTHING);
          world.pass(Duration.ofSeconds(12));
          assertThat(world.get(lease(world, 1).acquire())).isTrue();
          assertThat(token(world, 1)).isGreaterThan(token);
        });
  }

  private static void restartAll(StoreWorld world) {
    world.all().stream().filter(it -> it.life() != null).forEach(it -> it.crash(Loss.NOTHING));
    world.all().forEach(ActorNode::restart);
  }

  /** Asks under a name that has never asked before. */
  private static boolean tryOnce(StoreWorld world, int node) {
    String owner = "run-" + world.time().nowNanos();
    return world.get(
        LeaseProvider.get(system(world, node))
            .getLease(NAME, ReplicatedLease.CONFIG_PATH, owner)
            .acquire());
  }

  @Test
  void an_acquisition_that_commits_after_its_timeout_is_given_back() {
    run(
        world -> {
          int owner = (leader(world, "troupe-lease|" + NAME) + 1) % 3;
          int other = (owner + 1) % 3;
          world.lose(Parcel::hasWrite);
          CompletableFuture<Boolean> late = lease(world, owner).acquire().toCompletableFuture();
          world.await("the acquisition does not time out", late::isDone);
          assertThat(late)
              .failsWithin(Duration.ZERO)
              .withThrowableThat()
              .withCauseInstanceOf(LeaseTimeoutException.class);
          assertThat(revision(world)).isZero();

          world.lose(parcel -> false);
          world.pass(Duration.ofSeconds(8));

          assertThat(revision(world)).as("taken, and given back").isEqualTo(2);
          assertThat(lease(world, owner).checkLease()).isFalse();
          assertThat(world.get(lease(world, other).acquire())).isTrue();
        });
  }

  @Test
  void a_holder_keeps_its_lease_through_a_failover_and_against_a_shorter_timeout() {
    run(
        world -> {
          int leader = leader(world, "troupe-lease|" + NAME);
          int holder = (leader + 1) % 3;
          insist(world, holder);
          long token = token(world, holder);
          Lease impatient =
              LeaseProvider.get(system(world, holder)).getLease(NAME, "impatient", "b");

          world.all().get(leader).crash(Loss.NOTHING);
          for (int i = 0; i < 60; i++) {
            assertThat(world.get(impatient.acquire())).isFalse();
            world.pass(Duration.ofMillis(250));
          }

          assertThat(token(world, holder)).isEqualTo(token);
        });
  }

  @Test
  void a_release_that_is_under_way_does_not_free_the_next_acquisition() {
    run(
        world -> {
          insist(world, 0);
          for (int micros = 0; micros < 20_000; micros += 500) {
            long before = token(world, 0);
            lease(world, 0).release();
            world.pass(Duration.ofNanos(1_000L * micros));
            assertThat(world.get(lease(world, 0).acquire())).isTrue();
            world.pass(Duration.ofMillis(100));
            assertThat(world.get(lease(world, 1).acquire())).isFalse();
            assertThat(token(world, 0)).isGreaterThan(before);
          }
        });
  }

  @Test
  void a_singleton_starts_again_without_a_message_and_without_downing() {
    run(
        world -> {
          List<String> seen = new ArrayList<>();
          List<ActorRef<String>> singleton = new ArrayList<>();
          for (int node = 0; node < 3; node++) {
            singleton.add(ReplicatedSingleton.get(system(world, node)).init(recording(node, seen)));
          }
          int leader = leader(world, "troupe-singleton-" + NAME + "|0");
          world.pass(Duration.ofSeconds(1));
          assertThat(seen).containsExactly(leader + " starts");

          world.all().get(leader).pause();
          world.pass(Duration.ofSeconds(2));
          assertThat(seen).hasSize(2);
          String successor = seen.get(1).substring(0, 1);
          world.all().get(leader).resume();
          world.pass(Duration.ofMillis(300));
          singleton.get(leader).tell("hello");
          world.pass(Duration.ofMillis(300));

          assertThat(seen.subList(2, seen.size()))
              .containsExactly(leader + " stop", successor + " hello");
        });
  }

  private static SingletonActor<String> recording(int node, List<String> seen) {
    return SingletonActor.of(
            Behaviors.<String>setup(
                context -> {
                  seen.add(node + " starts");
                  return Behaviors.receiveMessage(
                      message -> {
                        seen.add(node + " " + message);
                        return message.equals("stop") ? Behaviors.stopped() : Behaviors.same();
                      });
                }),
            NAME)
        .withStopMessage("stop");
  }

  private static void run(Consumer<StoreWorld> test) {
    new StoreWorld(3, "shard-0", SETTINGS, entity -> Behaviors.empty(), test).run();
  }

  private static ActorSystem<?> system(StoreWorld world, int node) {
    return world.life(node).system();
  }

  /** All nodes use one name for their owner. */
  private static Lease lease(StoreWorld world, int node) {
    return LeaseProvider.get(system(world, node)).getLease(NAME, ReplicatedLease.CONFIG_PATH, "a");
  }

  private static long token(StoreWorld world, int node) {
    return ReplicatedLease.fencingToken(system(world, node), NAME, "a").orElseThrow();
  }

  private static int leader(StoreWorld world, String id) {
    var shards = StoreNode.get(system(world, 0)).shards().placedNow().orElseThrow();
    return world.nodes().indexOf(shards.of(id).leader().orElseThrow());
  }

  private static long revision(StoreWorld world) {
    var store = StateWriter.storeAt(NodeProcess.of(world.all().get(0)));
    return world.get(store.getObject("troupe-lease|" + NAME)).revision();
  }

  private static void insist(StoreWorld world, int node) {
    for (int i = 0; i < 100 && !world.get(lease(world, node).acquire()); i++) {
      world.pass(Duration.ofMillis(200));
    }
  }
}
