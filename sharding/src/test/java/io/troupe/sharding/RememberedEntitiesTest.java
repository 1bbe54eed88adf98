package io.troupe.sharding;

import static io.troupe.sharding.Nodes.PATIENCE;
import static io.troupe.sharding.Nodes.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadRemembered;
import io.troupe.sharding.internal.proto.store.Remember;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RememberedEntitiesTest {
  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Alarm");
  private static final String REMEMBER =
      "pekko.cluster.sharding { remember-entities = on, entity-restart-backoff = 100ms }";

  private record Start(int node, String entityId) {}

  @TempDir Path directory;

  private final List<Start> starts = new CopyOnWriteArrayList<>();

  private void init(Nodes nodes) {
    init(nodes, 3);
  }

  private void init(Nodes nodes, int count) {
    for (int i = 0; i < count; i++) {
      int node = i;
      ReplicatedSharding.get(nodes.system(node))
          .init(
              Entity.of(
                  TYPE,
                  context -> {
                    starts.add(new Start(node, context.getEntityId()));
                    return alarm(context.getShard());
                  }));
    }
  }

  private static Behavior<String> alarm(ActorRef<ClusterSharding.ShardCommand> shard) {
    return Behaviors.receive(
        (context, message) -> {
          if (message.equals("passivate")) {
            shard.tell(new ClusterSharding.Passivate<>(context.getSelf()));
          }
          return message.equals("stop") ? Behaviors.stopped() : Behaviors.same();
        });
  }

  private static void tell(Nodes nodes, String entityId, String message) {
    ReplicatedSharding.get(nodes.system(1)).entityRefFor(TYPE, entityId).tell(message);
  }

  /** Returns the first start of an entity behind the first {@code seen} ones of all. */
  private Start awaitStart(String entityId, int seen) {
    return Waiting.until(
        entityId + " starts",
        PATIENCE,
        () ->
            starts.stream()
                .skip(seen)
                .filter(start -> start.entityId().equals(entityId))
                .findFirst());
  }

  @Test
  void they_start_without_a_message_wherever_their_shard_is_led() {
    try (Nodes nodes = new Nodes(directory, 3, REMEMBER)) {
      init(nodes);
      for (String id : List.of("a", "b", "c")) {
        tell(nodes, id, "begin");
        awaitStart(id, 0);
      }
      int seen = starts.size();
      tell(nodes, "a", "stop");
      Start again = awaitStart("a", seen);

      nodes.stop(again.node());
      Waiting.until(
          "a runs on another node",
          PATIENCE,
          () ->
              starts.stream()
                  .filter(start -> start.entityId().equals("a"))
                  .reduce((earlier, later) -> later)
                  .filter(last -> last.node() != again.node()));
    }
  }

  @Test
  void one_that_is_passivated_is_forgotten() {
    try (Nodes nodes = new Nodes(directory, 3, REMEMBER)) {
      init(nodes);
      Shards shards = get(StoreNode.get(nodes.system(1)).shards().open());
      Shard shard = shards.all().get(shards.numberOf(TYPE.name() + "|a"));
      tell(nodes, "a", "begin");
      awaitStart("a", 0);
      assertThat(remembered(shard)).containsExactly("a");

      tell(nodes, "a", "passivate");

      Waiting.until(
          "a is forgotten",
          PATIENCE,
          () -> Optional.of(remembered(shard)).filter(List<String>::isEmpty));
    }
  }

  @Test
  void one_that_runs_under_a_new_leader_is_not_forgotten_by_the_old_one() {
    try (Nodes nodes = new Nodes(directory, 1, REMEMBER)) {
      init(nodes, 1);
      ReplicatedSharding.get(nodes.system(0)).entityRefFor(TYPE, "a").tell("begin");
      awaitStart("a", 0);
      nodes.stop(0);
      nodes.restart(0); // term 1 is over
      init(nodes, 1);
      awaitStart("a", 1);
      Shard shard = get(StoreNode.get(nodes.system(0)).shards().open()).of(TYPE.name() + "|a");
      Remember.Builder late =
          Remember.newBuilder().setType(TYPE.name()).addEntityIds("a").setForget(true).setTerm(1);

      get(shard.write(Command.newBuilder().setRemember(late).build()));

      assertThat(remembered(shard)).containsExactly("a");
    }
  }

  private static List<String> remembered(Shard shard) {
    ReadRemembered wanted = ReadRemembered.newBuilder().setType(TYPE.name()).build();
    return get(shard.read(Query.newBuilder().setRemembered(wanted).build())).getItemsList().stream()
        .map(Item::getPersistenceId)
        .toList();
  }
}
