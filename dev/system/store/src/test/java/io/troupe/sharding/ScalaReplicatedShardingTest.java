package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;

import io.troupe.rig.Rig;
import io.troupe.rig.Shared;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.scaladsl.Entity;
import org.apache.pekko.cluster.sharding.typed.scaladsl.EntityContext;
import org.junit.jupiter.api.Test;

class ScalaReplicatedShardingTest {

  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Guest");

  /** Tells what it receives, and then asks to be passivated. */
  private static Behavior<String> guest(EntityContext<String> entity, ActorRef<String> diary) {
    return Behaviors.setup(context ->
        Behaviors.receive(String.class)
            .onAnyMessage(message -> {
              diary.tell(entity.entityId() + " heard " + message);
              entity.shard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
              return Behaviors.same();
            })
            .onSignal(
                PostStop.class,
                stopped -> {
                  diary.tell(entity.entityId() + " left");
                  return Behaviors.same();
                })
            .build());
  }

  @Test
  void entities_are_started_reached_and_passivated_from_scala(@Shared Rig cluster) {
    TestProbe<String> diary = TestProbe.create(String.class, cluster.system());
    ClusterSharding sharding = ReplicatedSharding.get(cluster.system()).asScala();
    sharding.init(Entity.apply(TYPE.asScala(), entity -> guest(entity, diary.ref())));

    sharding.entityRefFor(TYPE.asScala(), "anna").tell("a song");

    diary.expectMessage(PATIENCE, "anna heard a song");
    diary.expectMessage(PATIENCE, "anna left");
  }
}
