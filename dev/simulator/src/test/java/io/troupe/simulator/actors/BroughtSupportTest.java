package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.InvariantViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.junit.jupiter.api.Test;

/** A message from a node that is a majority with its leader brings its own confirmation. */
class BroughtSupportTest {
  /** The most steps of the leader's node by which its own message follows those from afar. */
  static final int MAX_DELAY = 4;

  private static final String ID = "anna";
  private static final Duration BELOW_A_LEASE = Duration.ofMillis(100);

  /** Gives the test the world at rest, and the list of the messages that the entity has got. */
  private static void run(int nodes, String settings, BiConsumer<StoreWorld, List<String>> test) {
    List<String> handled = new ArrayList<>();
    new StoreWorld(
            nodes,
            "shard-0",
            settings,
            entity ->
                Behaviors.receiveMessage(
                    message -> {
                      handled.add(message);
                      return Behaviors.same();
                    }),
            world -> {
              world.pass(Duration.ofSeconds(20));
              IntStream.range(0, nodes).forEach(node -> tell(world, node, "first"));
              world.pass(Duration.ofSeconds(1));
              assertThat(handled).hasSize(nodes);
              handled.clear();
              test.accept(world, handled);
            })
        .run();
  }

  private static void tell(StoreWorld world, int node, String message) {
    world.life(node).part().tell(new ShardingEnvelope<>(ID, message));
  }

  /** Returns whether a node's message reaches the entity while no round can be answered. */
  private static boolean needsNoRound(StoreWorld world, List<String> handled, int node) {
    world.lose(parcel -> !parcel.isOfRegions());
    tell(world, node, "message");
    world.pass(BELOW_A_LEASE);
    boolean isHandled = !handled.isEmpty();
    world.lose(parcel -> false);
    world.pass(Duration.ofSeconds(2));
    assertThat(handled).containsExactly("message");
    handled.clear();
    return isHandled;
  }

  private static List<Integer> nodesThatNeedNoRound(StoreWorld world, List<String> handled) {
    return IntStream.range(0, world.nodes().size())
        .filter(node -> needsNoRound(world, handled, node))
        .boxed()
        .toList();
  }

  @Test
  void of_four_nodes_the_two_with_a_follower_need_no_round() {
    run(
        4,
        "",
        (world, handled) ->
            assertThat(nodesThatNeedNoRound(world, handled))
                .hasSize(2)
                .doesNotContain(world.leaderOf(ID)));
  }

  @Test
  void with_five_replicas_each_node_needs_a_round() {
    run(
        5,
        "troupe.sharding { founding-nodes = [n1, n2, n3, n4, n5], replicas = 5 }",
        (world, handled) -> assertThat(nodesThatNeedNoRound(world, handled)).isEmpty());
  }

  @Test
  void a_deposed_leader_whose_clock_stands_still_delivers_no_message_that_was_sent_later() {
    IntStream.rangeClosed(1, MAX_DELAY).forEach(BroughtSupportTest::wakeDeposedLeader);
  }

  /**
   * A leader's machine is suspended while messages with good support are on their way to it. It
   * wakes with its lease intact, and a caller on its own node sends a message among those.
   */
  static void wakeDeposedLeader(int delay) {
    run(
        3,
        "",
        (world, handled) -> {
          int leader = world.leaderOf(ID);
          int follower = (leader + 1) % 3;
          List<Parcel> early = new ArrayList<>();
          world.lose(parcel -> parcel.isOfRegions() && early.add(parcel));
          tell(world, follower, "early");
          tell(world, follower, "early");
          world.runAll();
          world.lose(parcel -> false);
          world.isolate(leader);
          world.all().get(leader).clock().freeze();
          world.pass(Duration.ofSeconds(5));
          tell(world, follower, "to the next leader");
          world.pass(Duration.ofSeconds(1));
          assertThat(handled).containsExactly("to the next leader");

          early.forEach(parcel -> parcel.deliverTo(world.life(leader).system()));
          after(delay, world, leader, () -> tell(world, leader, "late"));
          world.runAll();

          if (handled.contains("late")) {
            throw new InvariantViolation(
                "L1", "a deposed leader has delivered a later message: " + handled);
          }
        });
  }

  private static void after(int steps, StoreWorld world, int node, Runnable task) {
    Runnable next = steps == 1 ? task : () -> after(steps - 1, world, node, task);
    world.life(node).system().executionContext().execute(next);
  }
}
