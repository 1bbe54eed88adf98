package io.troupe.simulator.actors;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.Troupe;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hundreds of groups at rest on three nodes. The node n1 leads them all. */
@Tag("full")
class WakingTest {
  private static final int GROUPS = 400;
  private static final int LAST = GROUPS - 1;
  private static final NodeId N1 = new NodeId("n1");
  private static final NodeId N2 = new NodeId("n2");
  private static final NodeId N3 = new NodeId("n3");

  private final StringBuilder trace = new StringBuilder();

  /** The leader of each group, as n2 last heard of one. */
  private NodeId[] leaders = {};

  private final class World extends ActorWorld<List<Group<String, String, String>>> {
    private final Consumer<World> test;

    private World(Consumer<World> test) {
      this(GROUPS, Optional.empty(), test);
    }

    private World(int count, Optional<Appendable> sink, Consumer<World> test) {
      super(
          new Setup(
              Recipe.of(1),
              count + " groups",
              3,
              new GroupId("g0"),
              Duration.ofSeconds(14).toNanos(),
              FaultPlan.calm(),
              ConfigFactory.parseString(
                      IntStream.range(0, count)
                          .mapToObj(
                              i -> "g" + i + " {voters = [n1, n2, n3], preferred-leader = n1}")
                          .collect(Collectors.joining("\n")))
                  .atPath("troupe.groups")),
          sink);
      leaders = new NodeId[count];
      this.test = test;
    }

    @Override
    List<Group<String, String, String>> start(NodeId node, ActorSystem<?> system) {
      List<Group<String, String, String>> groups = new ArrayList<>();
      for (int i = 0; i < leaders.length; i++) {
        int number = i;
        groups.add(
            Troupe.get(system)
                .start(
                    SwapMachine.group(
                        "g" + i, node, new AppliedOrder(), new Seed(1).stream("snapshots"))));
        if (node.equals(N2)) {
          groups.get(i).watchLeader(now -> now.leader().ifPresent(it -> leaders[number] = it));
        }
      }
      return groups;
    }

    @Override
    void recover() {
      assertThat(leaders).containsOnly(N1);
      trace.setLength(0);
      test.accept(this);
    }

    /** Kills a node, whose connections the others see reset. */
    private void kill(int node) {
      node(node).crash(Loss.NOTHING);
      IntStream.range(0, 3).filter(i -> i != node).forEach(i -> hintUnreachable(i, node));
      runAll();
    }

    private Group<String, String, String> groupAtN2(int group) {
      return Objects.requireNonNull(node(N2).life()).part().get(group);
    }

    private void readAtN2(int group) {
      groupAtN2(group).read("all");
      runAll();
    }
  }

  private void assertSpread() {
    assertThat(leaders).containsOnly(N2, N3);
    assertThat(Collections.frequency(Arrays.asList(leaders), N2))
        .isBetween(GROUPS * 4 / 10, GROUPS * 6 / 10);
  }

  @Test
  void no_group_says_anything_at_rest_nor_when_a_follower_dies() {
    new World(
            20,
            Optional.of(trace),
            world -> {
              world.pass(Duration.ofSeconds(30));
              assertThat(trace).isEmpty();

              world.kill(2);
              world.pass(Duration.ofSeconds(5));

              assertThat(trace.toString().lines()).noneMatch(line -> line.contains("Send"));
              assertThat(leaders).containsOnly(N1);
            })
        .run();
  }

  @Test
  void the_first_groups_and_those_that_are_asked_elect_first_and_the_others_soon() {
    new World(
            world -> {
              world.kill(0);
              world.readAtN2(LAST);

              world.pass(ofMillis(100));
              assertThat(List.of(leaders[0], leaders[LAST])).doesNotContain(N1);
              assertThat(leaders[LAST - 1]).isEqualTo(N1);

              world.pass(ofMillis(300));
              assertSpread();
            })
        .run();
  }

  @Test
  void a_write_that_ends_the_delay_does_not_go_to_the_frozen_leader() {
    new World(
            world -> {
              world.node(0).pause();
              world.await("nobody misses n1", () -> !leaders[0].equals(N1));

              CompletableFuture<Outcome<String>> written =
                  world.groupAtN2(LAST).write("1").toCompletableFuture();
              world.runAll();
              world.pass(ofMillis(200));

              assertThat(written).isCompletedWithValueMatching(Outcome.Committed.class::isInstance);
            })
        .run();
  }

  @Test
  void both_survivors_lead_half_of_the_groups_also_if_only_one_is_asked() {
    new World(
            world -> {
              world.kill(0);
              IntStream.range(0, GROUPS).forEach(world::readAtN2);

              world.pass(ofMillis(100));

              assertSpread();
            })
        .run();
  }
}
