package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.InvariantViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A message from a node that is a majority with its leader brings its own confirmation. */
@Tag("ci")
class BroughtSupportTest extends StoreSteps {
  /** The most steps of the leader's node by which its own message follows those from afar. */
  static final int MAX_DELAY = 4;

  private static final String ID = "anna";
  private static final Duration BELOW_A_LEASE = Duration.ofMillis(100);

  /** Returns whether a node's message reaches the entity while no round can be answered. */
  private boolean needsNoRound(int node) {
    world.lose(parcel -> !parcel.isOfRegions());
    world.tellFrom(node, ID, "message");
    world.pass(BELOW_A_LEASE);
    boolean isHandled = !handled.isEmpty();
    world.lose(parcel -> false);
    world.pass(Duration.ofSeconds(2));
    assertThat(handled).containsExactly("message");
    handled.clear();
    return isHandled;
  }

  private List<Integer> nodesThatNeedNoRound() {
    return IntStream.range(0, world.nodes().size())
        .filter(node -> needsNoRound(node))
        .boxed()
        .toList();
  }

  /** The messages that the entity has got. */
  private final List<String> handled = new ArrayList<>();

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return Behaviors.receiveMessage(message -> {
      handled.add(message);
      return Behaviors.same();
    });
  }

  @Override
  void prepare() {
    world.pass(Duration.ofSeconds(20));
    IntStream.range(0, world.nodes().size()).forEach(node -> world.tellFrom(node, ID, "first"));
    world.pass(Duration.ofSeconds(1));
    assertThat(handled).hasSameSizeAs(world.nodes());
    handled.clear();
  }

  @Test
  @Given(nodes = 4)
  void of_four_nodes_the_two_with_a_follower_need_no_round() {
    assertThat(nodesThatNeedNoRound()).hasSize(2).doesNotContain(world.leaderOf(ID));
  }

  @Test
  @Given(
      nodes = 5,
      settings = "troupe.sharding { founding-nodes = [n1, n2, n3, n4, n5], replicas = 5 }")
  void with_five_replicas_each_node_needs_a_round() {
    assertThat(nodesThatNeedNoRound()).isEmpty();
  }

  @Test
  @OwnWorld
  void a_deposed_leader_whose_clock_stands_still_delivers_no_message_that_was_sent_later() {
    IntStream.rangeClosed(1, MAX_DELAY).forEach(BroughtSupportTest::wakeDeposedLeader);
  }

  /**
   * A leader's machine is suspended while messages with good support are on their way to it. It
   * wakes with its lease intact, and a caller on its own node sends a message among those.
   */
  static void wakeDeposedLeader(int delay) {
    BroughtSupportTest test = new BroughtSupportTest();
    test.run(3, "", () -> test.deposeAndWake(delay));
  }

  private void deposeAndWake(int delay) {
    int leader = world.leaderOf(ID);
    int follower = (leader + 1) % 3;
    List<Parcel> early = new ArrayList<>();
    world.lose(parcel -> parcel.isOfRegions() && early.add(parcel));
    world.tellFrom(follower, ID, "early");
    world.tellFrom(follower, ID, "early");
    world.runAll();
    world.lose(parcel -> false);
    world.isolate(leader);
    world.all().get(leader).clock().freeze();
    world.pass(Duration.ofSeconds(5));
    world.tellFrom(follower, ID, "to the next leader");
    world.pass(Duration.ofSeconds(1));
    assertThat(handled).containsExactly("to the next leader");

    early.forEach(parcel -> parcel.deliverTo(world.system(leader)));
    after(delay, leader, () -> world.tellFrom(leader, ID, "late"));
    world.runAll();

    if (handled.contains("late")) {
      throw new InvariantViolation(
          "L1", "a deposed leader has delivered a later message: " + handled);
    }
  }

  private void after(int steps, int node, Runnable task) {
    Runnable next = steps == 1 ? task : () -> after(steps - 1, node, task);
    world.system(node).executionContext().execute(next);
  }
}
