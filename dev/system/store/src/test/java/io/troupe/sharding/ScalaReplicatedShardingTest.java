package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.scaladsl.Entity;
import org.apache.pekko.cluster.sharding.typed.scaladsl.EntityContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ScalaReplicatedShardingTest {

  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Guest");

  private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.load());

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  /** Tells what it receives, and then asks to be passivated. */
  private static Behavior<String> guest(EntityContext<String> entity, ActorRef<String> diary) {
    return Behaviors.setup(
        context ->
            Behaviors.receive(String.class)
                .onAnyMessage(
                    message -> {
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
  void entities_are_started_reached_and_passivated_from_scala() {
    TestProbe<String> diary = kit.createTestProbe(String.class);
    ClusterSharding sharding = ReplicatedSharding.get(kit.system()).asScala();
    sharding.init(Entity.apply(TYPE.asScala(), entity -> guest(entity, diary.ref())));

    sharding.entityRefFor(TYPE.asScala(), "anna").tell("a song");

    diary.expectMessage(PATIENCE, "anna heard a song");
    diary.expectMessage(PATIENCE, "anna left");
  }
}
