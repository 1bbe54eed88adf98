package io.troupe.simulator.actors;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Group;
import io.troupe.actors.Troupe;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;

/** A group of real actors on three nodes that a test leads step by step, once it is at rest. */
final class GroupWorld extends ActorWorld<Group<String, String, String>> {
  private final AppliedOrder order = new AppliedOrder();
  private final Consumer<GroupWorld> test;

  /**
   * @param settings of the group
   */
  GroupWorld(String settings, Appendable trace, Consumer<GroupWorld> test) {
    super(
        new Setup(
            "GroupWorld",
            Recipe.of(1),
            settings,
            3,
            new GroupId(NAME),
            Duration.ofSeconds(5).toNanos(),
            FaultPlan.calm(),
            ConfigFactory.parseString("voters = [n1, n2, n3], " + settings)
                .atPath("troupe.groups." + NAME)),
        Optional.of(trace));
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

  Group<String, String, String> groupAt(int node) {
    return Objects.requireNonNull(all().get(node).life()).part();
  }

  ActorRef<ReplicaCommand> replicaAt(int node) {
    return ActorRefResolver.get(Objects.requireNonNull(all().get(node).life()).system())
        .resolveActorRef("pekko://%s/system/troupe/keeper/group-%s:replica".formatted(NAME, NAME));
  }
}
