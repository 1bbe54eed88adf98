package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.ReplicatedLease;
import io.troupe.sharding.ReplicatedSingleton;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Leases and singletons through single faults, in virtual time. */
@Steps.Given(settings = LeaseFaultsTest.SETTINGS)
@Tag("ci")
class LeaseFaultsTest extends StoreSteps {
  private static final String NAME = "billing";
  static final String SETTINGS =
      """
      impatient {
        lease-class = io.troupe.sharding.ReplicatedLease
        heartbeat-timeout = 100ms, heartbeat-interval = 20ms
      }
      """;

  @Test
  void a_paused_holder_knows_of_its_loss_before_another_owner_has_the_lease() {
    List<Optional<Throwable>> losses = new ArrayList<>();
    assertThat(world.get(lease(0).acquire(losses::add))).isTrue();
    long first = token(0);
    assertThat(world.get(lease(1).acquire())).isFalse();
    world.pass(Duration.ofSeconds(15));
    assertThat(world.get(lease(1).acquire())).as("renewed meanwhile").isFalse();
    assertThat(token(0)).isEqualTo(first);

    world.node(0).pause();
    long pausedNanos = world.time().nowNanos();
    while (lease(0).checkLease()) {
      assertThat(world.get(lease(1).acquire())).isFalse();
      world.pass(Duration.ofMillis(200));
    }
    insist(1);

    assertThat(Duration.ofNanos(world.time().nowNanos() - pausedNanos))
        .isBetween(Duration.ofSeconds(8), Duration.ofSeconds(13));
    assertThat(token(1)).isGreaterThan(first);
    world.node(0).resume();
    world.pass(Duration.ofSeconds(3));
    assertThat(losses).hasSize(1);
    assertThat(losses.get(0).orElseThrow()).hasMessageContaining("billing", "is lost");
    assertThat(world.get(lease(0).release())).isTrue();
    assertThat(world.get(lease(0).acquire())).isFalse();
    assertThat(lease(1).checkLease()).isTrue();
  }

  @Test
  void a_dead_holders_lease_goes_to_an_owner_that_tries_once_after_a_failover() {
    int holder = world.leaderOfPersistenceId("troupe-lease|" + NAME);
    insist(holder);
    world.kill(holder);

    world.pass(Duration.ofMillis(9_500));
    assertThat(tryOnce((holder + 1) % 3)).isFalse();
    world.pass(Duration.ofSeconds(2));
    assertThat(tryOnce((holder + 2) % 3)).isTrue();
  }

  @Test
  void a_dead_holders_lease_goes_to_a_node_that_has_just_started() {
    insist(0);
    world.kill(0);
    world.pass(Duration.ofSeconds(12));
    world.restartAll(Loss.NOTHING);
    assertThat(tryOnce(0)).as("the expiry is stored").isTrue();

    world.restartAll(Loss.NOTHING);
    assertThat(tryOnce(1)).as("no clock tells for how long all were down").isFalse();
    world.pass(Duration.ofSeconds(11));
    assertThat(tryOnce(2)).isTrue();
  }

  @Test
  void wrong_times_of_day_neither_end_a_lease_nor_prolong_it() {
    insist(0);
    long token = token(0);
    for (int days : List.of(-3, 3)) {
      world.setTimeOfDayError(0, Duration.ofDays(days));
      world.setTimeOfDayError(1, Duration.ofDays(-days));
      world.pass(Duration.ofSeconds(12));
      assertThat(tryOnce(1)).isFalse();
      assertThat(token(0)).isEqualTo(token);
    }

    world.kill(0);
    world.pass(Duration.ofSeconds(12));
    assertThat(world.get(lease(1).acquire())).isTrue();
    assertThat(token(1)).isGreaterThan(token);
  }

  /** Asks under a name that has never asked before. */
  private boolean tryOnce(int node) {
    String owner = "run-" + world.time().nowNanos();
    return world.get(
        LeaseProvider.get(world.system(node))
            .getLease(NAME, ReplicatedLease.CONFIG_PATH, owner)
            .acquire());
  }

  @Test
  void an_acquisition_that_commits_after_its_timeout_is_given_back() {
    int owner = (world.leaderOfPersistenceId("troupe-lease|" + NAME) + 1) % 3;
    int other = (owner + 1) % 3;
    world.lose(Parcel::hasWrite);
    CompletableFuture<Boolean> late = lease(owner).acquire().toCompletableFuture();
    world.await("the acquisition does not time out", late::isDone);
    assertThat(late)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(LeaseTimeoutException.class);
    assertThat(revision()).isZero();

    world.lose(parcel -> false);
    world.pass(Duration.ofSeconds(8));

    assertThat(revision()).as("taken, and given back").isEqualTo(2);
    assertThat(lease(owner).checkLease()).isFalse();
    assertThat(world.get(lease(other).acquire())).isTrue();
  }

  @Test
  void a_holder_keeps_its_lease_through_a_failover_and_against_a_shorter_timeout() {
    int leader = world.leaderOfPersistenceId("troupe-lease|" + NAME);
    int holder = (leader + 1) % 3;
    insist(holder);
    long token = token(holder);
    Lease impatient = LeaseProvider.get(world.system(holder)).getLease(NAME, "impatient", "b");

    world.kill(leader);
    for (int i = 0; i < 60; i++) {
      assertThat(world.get(impatient.acquire())).isFalse();
      world.pass(Duration.ofMillis(250));
    }

    assertThat(token(holder)).isEqualTo(token);
  }

  @Test
  void a_release_that_is_under_way_does_not_free_the_next_acquisition() {
    insist(0);
    for (int micros = 0; micros < 20_000; micros += 500) {
      long before = token(0);
      lease(0).release();
      world.pass(Duration.ofNanos(1_000L * micros));
      assertThat(world.get(lease(0).acquire())).isTrue();
      world.pass(Duration.ofMillis(100));
      assertThat(world.get(lease(1).acquire())).isFalse();
      assertThat(token(0)).isGreaterThan(before);
    }
  }

  @Test
  void a_singleton_starts_again_without_a_message_and_without_downing() {
    List<String> seen = new ArrayList<>();
    List<ActorRef<String>> singleton = new ArrayList<>();
    for (int node = 0; node < 3; node++) {
      singleton.add(ReplicatedSingleton.get(world.system(node)).init(recording(node, seen)));
    }
    int leader = world.leaderOfPersistenceId("troupe-singleton-" + NAME + "|0");
    world.pass(Duration.ofSeconds(1));
    assertThat(seen).containsExactly(leader + " starts");

    world.node(leader).pause();
    world.pass(Duration.ofSeconds(2));
    assertThat(seen).hasSize(2);
    String successor = seen.get(1).substring(0, 1);
    world.node(leader).resume();
    world.pass(Duration.ofMillis(300));
    singleton.get(leader).tell("hello");
    world.pass(Duration.ofMillis(300));

    assertThat(seen.subList(2, seen.size()))
        .containsExactly(leader + " stop", successor + " hello");
  }

  private static SingletonActor<String> recording(int node, List<String> seen) {
    return SingletonActor.of(
            Behaviors.<String>setup(context -> {
              seen.add(node + " starts");
              return Behaviors.receiveMessage(message -> {
                seen.add(node + " " + message);
                return message.equals("stop") ? Behaviors.stopped() : Behaviors.same();
              });
            }),
            NAME)
        .withStopMessage("stop");
  }

  /** All nodes use one name for their owner. */
  private Lease lease(int node) {
    return LeaseProvider.get(world.system(node)).getLease(NAME, ReplicatedLease.CONFIG_PATH, "a");
  }

  private long token(int node) {
    return ReplicatedLease.fencingToken(world.system(node), NAME, "a").orElseThrow();
  }

  private long revision() {
    var store = StateWriter.storeAt(NodeProcess.of(world.all().get(0)));
    return world.get(store.getObject("troupe-lease|" + NAME)).revision();
  }

  private void insist(int node) {
    for (int i = 0; i < 100 && !world.get(lease(node).acquire()); i++) {
      world.pass(Duration.ofMillis(200));
    }
  }
}
