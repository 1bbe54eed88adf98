package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Group;
import io.troupe.actors.Troupe;
import io.troupe.actors.replica.ReplicaCommand;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;

/** A group of real actors that nobody uses. */
class RestTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final StringBuilder trace = new StringBuilder();

  @Test
  void no_replica_does_anything_for_most_of_a_minute() {
    new World(
            "",
            world -> {
              trace.setLength(0);
              world.pass(Duration.ofSeconds(50));

              assertThat(trace).isEmpty();
            })
        .run();
  }

  @Test
  void a_leader_that_stops_on_a_live_node_is_replaced_within_a_second() {
    new World(
            "",
            world -> {
              int first = world.leader().orElseThrow();

              world
                  .replicaAt(first)
                  .tell(new ReplicaCommand.Failed("a test", new IOException("broken"), true));
              world.pass(SECOND);

              assertThat(world.leader().orElseThrow()).isNotEqualTo(first);
            })
        .run();
  }

  @Test
  void the_preferred_leader_leads_again_within_seconds() {
    new World(
            "preferred-leader = n3",
            world -> {
              world.transferLeadership(2, 0);
              world.await("n1 does not lead", () -> world.leader().equals(OptionalInt.of(0)));
              world.pass(SECOND.multipliedBy(5));

              assertThat(world.leader()).hasValue(2);
            })
        .run();
  }

  /** Three nodes without faults. The test begins when their group has come to rest. */
  private final class World extends ActorWorld<Group<String, String, String>> {
    private final AppliedOrder order = new AppliedOrder();
    private final Consumer<World> test;

    private World(String settings, Consumer<World> test) {
      super(
          new Setup(
              "RestTest",
              Recipe.of(1),
              settings,
              3,
              new GroupId(NAME),
              5 * SECOND.toNanos(),
              FaultPlan.calm(),
              ConfigFactory.parseString("voters = [n1, n2, n3], " + settings)
                  .atPath("troupe.groups." + NAME)),
          Optional.of(RestTest.this.trace));
      this.test = test;
    }

    @Override
    Group<String, String, String> start(NodeId node, ActorSystem<?> system) {
      return Troupe.get(system)
          .start(SwapMachine.group(NAME, node, order, new Seed(1).stream("snapshots")));
    }

    @Override
    void begin() {}

    @Override
    void renew(ActorNode<Group<String, String, String>> node) {}

    @Override
    void recover() {
      test.accept(this);
    }

    private ActorRef<ReplicaCommand> replicaAt(int node) {
      return ActorRefResolver.get(Objects.requireNonNull(all().get(node).life()).system())
          .resolveActorRef("pekko://%s/system/troupe/group-%s/replica".formatted(NAME, NAME));
    }
  }
}
