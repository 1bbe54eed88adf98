package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.GroupStatus;
import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.Outcome;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.Loss;
import io.troupe.simulator.SimulatedNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** I17 among real actors whose leases differ, and are changed node by node. Node 0 leads. */
@Steps.Given(settings = "raft.leases = on, preferred-leader = n1")
@Tag("ci")
class LeaseSettingTest extends GroupSteps {
  private static final int DEFAULT = 600;
  private static final int LONG = 3_000;
  private static final Duration STEP = Duration.ofMillis(10);

  /** The milliseconds from the cut to the end of the old leader's lease, and to the next write. */
  private record Failover(long leaseEnd, long firstWrite) {}

  @ParameterizedTest
  @CsvSource({
    "3000,  600,  600",
    " 600, 3000,  600",
    " 600,  200,  600",
    " 200,  600,  600",
    "3000,  200,  600",
    " 200,  300,  300",
    "5000, 3000, 3000"
  })
  void a_leader_relies_on_the_lease_that_its_followers_keep(int leader, int followers, int agreed) {
    setLeases(leader, followers);

    Failover failover = cutOffLeader(follower -> {});

    assertThat(failover.leaseEnd()).isBetween(agreed / 3L, agreed * 4L / 5);
    assertThat(failover.firstWrite()).isBetween(failover.leaseEnd(), agreed + 1_500L);
  }

  @Test
  void followers_that_restart_twice_with_a_shorter_lease_keep_their_earlier_promise() {
    setLeases(LONG, LONG);

    Failover failover =
        cutOffLeader(follower -> {
          restart(follower, DEFAULT);
          restart(follower, DEFAULT);
        });

    assertThat(failover.leaseEnd()).isGreaterThan(DEFAULT).isLessThan(failover.firstWrite());
    restart(1, DEFAULT);
    assertThat(leaseFile(1)).doesNotExist();
  }

  /** Shows the fault that the file prevents. */
  @Test
  void followers_that_lose_their_lease_file_write_before_the_old_lease_has_ended() {
    setLeases(LONG, LONG);

    Failover failover =
        cutOffLeader(follower -> {
          assertThat(leaseFile(follower).toFile().delete()).isTrue();
          restart(follower, DEFAULT);
        });

    assertThat(failover.firstWrite()).isLessThanOrEqualTo(failover.leaseEnd());
  }

  /** The long pause also outlasts the greetings after which a silent node counts as lost. */
  @ParameterizedTest
  @CsvSource({"600, 2000, false", "3000, 2000, true", "8000, 5000, true"})
  void a_leader_stays_through_a_pause_that_is_shorter_than_the_lease(
      int lease, int pause, boolean stays) {
    setLeases(lease, lease);
    long term = termOf();

    world.node(0).pause();
    world.pass(Duration.ofMillis(pause));
    world.node(0).resume();
    world.pass(Duration.ofSeconds(3));

    assertThat(termOf() == term).isEqualTo(stays);
  }

  /** Gives the nodes their leases one by one, and has node 0 lead. */
  private void setLeases(int leader, int followers) {
    assertThat(leaseFile(0)).doesNotExist();
    for (int node = 0; node < 3; node++) {
      restart(node, node == 0 ? leader : followers);
      world.pass(Duration.ofSeconds(5));
    }
    world.await("node 0 does not lead", () -> world.leader().orElse(-1) == 0);
    world.pass(Duration.ofSeconds(10));
  }

  private void restart(int node, int leaseMillis) {
    String timing =
        "troupe.gateway { lease = %dms, beat-interval = %dms }"
            .formatted(leaseMillis, leaseMillis / 6);
    world.all().get(node).configure(ConfigFactory.parseString(timing));
    world.node(node).crash(Loss.NOTHING);
    world.node(node).restart();
    world.runAll();
  }

  private Path leaseFile(int node) {
    return world.path(world.nodes().get(node).value()).resolve("lease");
  }

  private long termOf() {
    CompletableFuture<GroupStatus> status = world.groupAt(0).status().toCompletableFuture();
    world.runAll();
    return status.getNow(null).term();
  }

  /** The old leader claims its lease all the time, while a follower writes. */
  private Failover cutOffLeader(IntConsumer toEachFollower) {
    long term = termOf();
    NodeId old = world.nodes().get(0);
    world
        .network()
        .cut(new SimulatedNetwork.Block((from, to) -> from.equals(old) || to.equals(old)));
    toEachFollower.accept(1);
    toEachFollower.accept(2);
    long leaseEnd = 0;
    long firstWrite = Long.MAX_VALUE;
    CompletableFuture<Outcome<String>> write = null;
    for (long now = 0; now < 2 * LONG; now += STEP.toMillis()) {
      CompletableFuture<LeaderConfirmation> lease =
          ((HostedGroup<?, ?, ?>) world.groupAt(0)).claimLease(term).toCompletableFuture();
      world.runAll();
      if (lease.getNow(LeaderConfirmation.NO).aloneUntilNanos()
          > world.all().get(0).clock().nowNanos()) {
        leaseEnd = now;
      }
      if (write != null && write.getNow(null) instanceof Outcome.Committed) {
        firstWrite = Math.min(firstWrite, now);
      } else if (world.leader().orElse(0) != 0 && (write == null || write.isDone())) {
        write = world.groupAt(world.leader().orElseThrow()).write("1").toCompletableFuture();
      }
      world.pass(STEP);
    }
    assertThat(firstWrite).as("the first write of another leader").isLessThan(Long.MAX_VALUE);
    return new Failover(leaseEnd, firstWrite);
  }
}
