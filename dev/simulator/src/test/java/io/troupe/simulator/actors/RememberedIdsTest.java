package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadRemembered;
import io.troupe.sharding.internal.proto.store.Remember;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.junit.jupiter.api.Test;

/** A shard remembers an entity from its first message until it passivates. */
@Steps.Given(
    settings = "pekko.cluster.sharding { remember-entities = on, entity-restart-backoff = 100ms }")
class RememberedIdsTest extends StoreSteps {
  private static final Duration REST = Duration.ofSeconds(1);

  /** The node of each start of the entity. */
  private final List<NodeId> starts = new ArrayList<>();

  /** The test begins when the entity runs. */
  @Override
  void prepare() {
    world.tell("a", "begin");
    world.pass(REST);
  }

  @Test
  void an_entity_starts_wherever_its_shard_is_led_and_an_old_leader_cannot_forget_it() {
    world.tell("a", "stop");
    world.pass(REST);
    NodeId first = starts.get(0);
    assertThat(starts).containsExactly(first, first);

    world.node(first).crash(Loss.NOTHING); // term 1 is over
    world.await("it starts nowhere else", () -> starts.size() > 2);
    assertThat(starts.get(2)).isNotEqualTo(first);

    Shard shard = world.shards(world.nodes().indexOf(starts.get(2))).of("Test|a");
    Remember.Builder late =
        Remember.newBuilder().setType("Test").addEntityIds("a").setForget(true).setTerm(1);
    world.get(shard.write(Command.newBuilder().setRemember(late).build()));
    assertThat(remembered(shard)).containsExactly("a");
  }

  @Test
  void an_entity_that_is_passivated_is_forgotten() {
    Shard shard = world.shards(0).of("Test|a");
    assertThat(remembered(shard)).containsExactly("a");

    world.tell("a", "passivate");
    world.pass(REST);

    assertThat(remembered(shard)).isEmpty();
  }

  private List<String> remembered(Shard shard) {
    Query query =
        Query.newBuilder().setRemembered(ReadRemembered.newBuilder().setType("Test")).build();
    return world.get(shard.read(query)).getItemsList().stream()
        .map(Item::getPersistenceId)
        .toList();
  }

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return Behaviors.setup(context -> {
      starts.add(new NodeId(context.getSystem().settings().config().getString("troupe.node-id")));
      return Behaviors.receiveMessage(message -> {
        if (message.equals("passivate")) {
          place.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
        }
        return message.equals("stop") ? Behaviors.stopped() : Behaviors.same();
      });
    });
  }
}
