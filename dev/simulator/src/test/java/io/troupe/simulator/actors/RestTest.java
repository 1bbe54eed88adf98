package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.GroupStatus;
import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.Outcome;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A group of real actors that nobody uses. */
class RestTest extends GroupSteps {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final StringBuilder trace = new StringBuilder();

  @Override
  Optional<Appendable> traceSink() {
    return Optional.of(trace);
  }

  @Test
  void no_replica_does_anything_for_most_of_a_minute() {
    world.pass(SECOND); // the last deadline from before the rest goes by
    trace.setLength(0);
    world.pass(Duration.ofSeconds(50));

    assertThat(trace).isEmpty();
  }

  @Test
  void a_report_stays_at_hand_until_its_replica_does_anything_or_stops() {
    HostedGroup<?, ?, ?> group = (HostedGroup<?, ?, ?>) world.group("n1");
    world.pass(SECOND);
    ReplicaReport first = world.get(group.report()).orElseThrow();
    world.status("n1");
    world.pass(SECOND);
    assertThat(group.unchangedReport()).contains(first);

    world.write("n2");
    world.pass(SECOND);
    assertThat(group.unchangedReport()).isEmpty();
    assertThat(world.get(group.report()).orElseThrow().storedIndex())
        .isGreaterThan(first.storedIndex());

    world
        .replicaAt(0)
        .tell(new ReplicaCommand.Failed("a test", new IllegalStateException(), false));
    world.runAll();
    assertThat(group.unchangedReport()).isEmpty();
  }

  @Test
  @Given(settings = "raft.leases = on")
  void its_lease_goes_on_and_is_claimed_without_a_message_to_another_node() {
    HostedGroup<?, ?, ?> leader =
        (HostedGroup<?, ?, ?>) world.groupAt(world.leader().orElseThrow());
    CompletableFuture<GroupStatus> status = leader.status().toCompletableFuture();
    world.pass(SECOND);
    trace.setLength(0);
    long untilNanos = Long.MIN_VALUE;
    for (int i = 0; i < 10; i++) {
      world.pass(SECOND);
      CompletableFuture<LeaderConfirmation> lease =
          leader.claimLease(status.join().term()).toCompletableFuture();
      world.runAll();

      assertThat(lease).isDone();
      assertThat(lease.join().aloneUntilNanos()).isGreaterThan(untilNanos);
      untilNanos = lease.join().aloneUntilNanos();
    }
    assertThat(trace.toString().lines())
        .hasSize(20)
        .allMatch(step -> step.contains("\"Read[") || step.contains("\"ReadReady["));
  }

  @Test
  void a_leader_that_stops_on_a_live_node_is_replaced_within_a_second() {
    int first = world.leader().orElseThrow();

    world
        .replicaAt(first)
        .tell(new ReplicaCommand.Failed("a test", new IOException("broken"), true));
    world.pass(SECOND);

    assertThat(world.leader().orElseThrow()).isNotEqualTo(first);
  }

  /** Nobody tells a former member of the next leader, and the node of the last one lives. */
  @Test
  void a_former_member_finds_the_next_leader_within_a_second() {
    int former = world.leader().orElseThrow();
    List<NodeId> others = new ArrayList<>(world.nodes());
    others.remove(former);
    world.groupAt(former).changeMembers(others);
    world.await("no other leads", () -> world.leader().orElse(former) != former);
    world.pass(SECOND.dividedBy(2));
    int second = world.leader().orElseThrow();
    int third = 3 - former - second;
    world.transferLeadership(second, third);
    world.await("no third leads", () -> world.leader().equals(OptionalInt.of(third)));

    CompletableFuture<Outcome<String>> written =
        world.groupAt(former).write("1").toCompletableFuture();
    world.runAll();
    world.pass(SECOND);

    assertThat(written).isCompletedWithValueMatching(Outcome.Committed.class::isInstance);
  }

  @Test
  @Given(settings = "preferred-leader = n3")
  void the_preferred_leader_leads_again_within_seconds() {
    world.transferLeadership(2, 0);
    world.await("n1 does not lead", () -> world.leader().equals(OptionalInt.of(0)));
    world.pass(SECOND.multipliedBy(5));

    assertThat(world.leader()).hasValue(2);
  }
}
