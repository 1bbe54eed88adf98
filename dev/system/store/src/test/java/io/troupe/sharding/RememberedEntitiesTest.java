package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilPresent;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadRemembered;
import io.troupe.sharding.internal.proto.store.Remember;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On real nodes. The simulator's {@code RememberedIdsTest} has the short forms. */
@Tag("full")
class RememberedEntitiesTest {
  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Alarm");
  private static final String REMEMBER =
      "pekko.cluster.sharding { remember-entities = on, entity-restart-backoff = 100ms }";

  private record Start(String node, String entityId) {}

  @TempDir Path directory;

  private final List<Start> starts = new CopyOnWriteArrayList<>();

  private void init(Rig cluster) {
    for (String node : cluster.nodes()) {
      ReplicatedSharding.get(cluster.system(node))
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
    return Behaviors.receive((context, message) -> {
      if (message.equals("passivate")) {
        shard.tell(new ClusterSharding.Passivate<>(context.getSelf()));
      }
      return message.equals("stop") ? Behaviors.stopped() : Behaviors.same();
    });
  }

  private static void tell(Rig cluster, String entityId, String message) {
    ReplicatedSharding.get(cluster.system("node-2")).entityRefFor(TYPE, entityId).tell(message);
  }

  /** Returns the first start of an entity behind the first {@code seen} ones of all. */
  private Start awaitStart(String entityId, int seen) {
    return untilPresent(
        entityId + " starts",
        () ->
            starts.stream()
                .skip(seen)
                .filter(start -> start.entityId().equals(entityId))
                .findFirst());
  }

  @Test
  void they_start_without_a_message_wherever_their_shard_is_led() {
    try (Rig cluster = Rig.of(3, directory).settings(REMEMBER).start()) {
      init(cluster);
      for (String id : List.of("a", "b", "c")) {
        tell(cluster, id, "begin");
        awaitStart(id, 0);
      }
      int seen = starts.size();
      tell(cluster, "a", "stop");
      Start again = awaitStart("a", seen);

      cluster.stop(again.node());
      untilPresent(
          "a runs on another node",
          () ->
              starts.stream()
                  .filter(start -> start.entityId().equals("a"))
                  .reduce((earlier, later) -> later)
                  .filter(last -> !last.node().equals(again.node())));
    }
  }

  @Test
  void one_that_is_passivated_is_forgotten() {
    try (Rig cluster = Rig.of(3, directory).settings(REMEMBER).start()) {
      init(cluster);
      Shards shards = get(StoreNode.get(cluster.system("node-2")).shards().open());
      Shard shard = shards.all().get(shards.numberOf(TYPE.name() + "|a"));
      tell(cluster, "a", "begin");
      awaitStart("a", 0);
      assertThat(remembered(shard)).containsExactly("a");

      tell(cluster, "a", "passivate");

      until("a is forgotten", () -> remembered(shard), List<String>::isEmpty);
    }
  }

  @Test
  void one_that_runs_under_a_new_leader_is_not_forgotten_by_the_old_one() {
    try (Rig cluster = Rig.of(1, directory).settings(REMEMBER).start()) {
      init(cluster);
      ReplicatedSharding.get(cluster.system("node-1")).entityRefFor(TYPE, "a").tell("begin");
      awaitStart("a", 0);
      cluster.stop("node-1");
      cluster.start("node-1"); // term 1 is over
      init(cluster);
      awaitStart("a", 1);
      Shard shard =
          get(StoreNode.get(cluster.system("node-1")).shards().open()).of(TYPE.name() + "|a");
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
