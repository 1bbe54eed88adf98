package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.Notebook;
import io.troupe.rig.samples.Notebook.Write;
import io.troupe.rig.samples.Sheet;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Claim;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shards;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An entity of an earlier term cannot take its persistence id back, whatever that id is. */
@Tag("ci")
class FencingTest {
  private static final EntityTypeKey<Write> TYPE = EntityTypeKey.create(Write.class, "Thing");

  /** Returns a persistent actor, or for {@code of-NAME} the parent of the one with that name. */
  private static Behavior<Write> create(String name, String id) {
    if (name.startsWith("state")) {
      return new Sheet(id);
    } else if (name.startsWith("events")) {
      return new Notebook(id);
    }
    return Behaviors.setup(context -> {
      ActorRef<Write> child = context.spawn(create(name.substring("of-".length()), id), "child");
      return Behaviors.receiveMessage(read -> {
        child.tell(read);
        return Behaviors.same();
      });
    });
  }

  @Test
  void an_entity_whose_persistence_id_is_not_made_of_its_type_and_id_is_fenced_by_its_term(
      @TempDir Path directory) {
    try (Rig cluster = Rig.of(1, directory).settings("troupe.sharding.shards = 7").start()) {
      cluster.stop("node-1");
      cluster.start("node-1"); // term 1 is over in every shard
      ClusterSharding sharding = ReplicatedSharding.get(cluster.system("node-1"));
      sharding.init(
          Entity.of(TYPE, entity -> create(entity.getEntityId(), "id-" + entity.getEntityId())));
      Shards shards = get(StoreNode.get(cluster.system("node-1")).shards().open());

      for (String entityId :
          List.of(
              "events-1",
              "events-2",
              "state-1",
              "state-2",
              "of-events",
              "of-state",
              "of-of-state")) {
        get(sharding.entityRefFor(TYPE, entityId).<String>ask(to -> new Write("", to), PATIENCE));
        int ofEntity = shards.numberOf(TYPE.name() + "|" + entityId);
        String id = "id-" + entityId;
        Claim.Builder late = Claim.newBuilder().setPersistenceId(id).setRun(1).setClaim(1);
        late.setTerm(1).setTermShard(ofEntity == shards.numberOf(id) ? 0 : ofEntity + 1);

        Reply reply = get(shards.of(id).write(Command.newBuilder().setClaim(late).build()));

        assertThat(reply.getRefused().getMessage()).as(id).contains("runs on another node");
      }
    }
  }
}
