package io.troupe.sharding.internal.entity;

import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.sharding.internal.entity.routing.EntityMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Origin;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.node.StoreNode;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Test;

class RegionActorTest {
  /** Messages before it may have gone back to their sender. The simulator rarely gets here. */
  @Test
  void a_message_for_an_earlier_host_does_not_reach_the_entity() {
    ActorTestKit kit =
        ActorTestKit.create(
            ConfigFactory.parseString("pekko.actor.testkit.typed.single-expect-default = 30s")
                .withFallback(ConfigFactory.load()));
    try {
      TestProbe<String> got = kit.createTestProbe();
      Behavior<String> entity =
          Behaviors.monitor(
              String.class, got.ref(), Behaviors.receiveMessage(any -> Behaviors.same()));
      ActorRef<Object> region =
          Regions.get(kit.system())
              .init(
                  Entity.of(EntityTypeKey.create(String.class, "type"), context -> entity),
                  Optional.empty())
              .unsafeUpcast();
      region.tell(new ShardingEnvelope<>(null, "does not end the region"));
      region.tell(new ShardingEnvelope<>("a", "first"));
      got.expectMessage("first");
      StoreNode store = StoreNode.get(kit.system());
      int shard = store.shards().open().toCompletableFuture().join().numberOf("type|a");

      Origin origin = new Origin("type", shard, store.run().self(), 1);
      region.tell(
          new ToHost(
              origin,
              -1,
              new EntityMessage("a", "old", 1, 0, null, null, false, null, Trace.NONE)));
      region.tell(new ShardingEnvelope<>("a", "next"));

      got.expectMessage("next");
    } finally {
      kit.shutdownTestKit();
    }
  }
}
