package setups;

import io.troupe.testkit.multijvm.Waiting;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.scaladsl.adapter.PropsAdapter;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/** Starts an actor through each of Pekko's own entry points, and checks that Troupe runs them. */
final class SwitchTrial {
  static final String SETTINGS =
      """
      include required("troupe-switch")
      troupe.sharding.switch.singletons = on
      """;

  private static final EntityTypeKey<String> TYPED = EntityTypeKey.create(String.class, "typed");
  private static final Set<String> EXPECTED =
      Set.of(
          "troupe-region-typed",
          "troupe-region-classic",
          "troupe-region-sharded-daemon-process-daemon",
          "troupe-region-troupe-singleton-singleton");

  /** The names of the regions in which an actor has started. */
  private final Set<String> regions = ConcurrentHashMap.newKeySet();

  void start(ActorSystem<?> system) {
    Behavior<String> actor =
        Behaviors.setup(context -> {
          regions.add(context.getSelf().path().parent().parent().name());
          return Behaviors.ignore();
        });
    ShardRegion.MessageExtractor extractor =
        new ShardRegion.HashCodeMessageExtractor(1) {
          @Override
          public String entityId(Object message) {
            return "a";
          }
        };
    ClusterSharding.get(system).init(Entity.of(TYPED, any -> actor));
    classic(system).start("classic", PropsAdapter.apply(() -> actor, Props.empty()), extractor);
    ShardedDaemonProcess.get(system).init(String.class, "daemon", 1, number -> actor);
    ClusterSingleton.get(system).init(SingletonActor.of(actor, "singleton"));
  }

  void check(ActorSystem<?> system) {
    Waiting.until(
        "actors in " + EXPECTED,
        () -> {
          ClusterSharding.get(system).entityRefFor(TYPED, "a").tell("start");
          classic(system).shardRegion("classic").tell("start", null);
          return regions;
        },
        EXPECTED::equals);
  }

  private static org.apache.pekko.cluster.sharding.ClusterSharding classic(ActorSystem<?> system) {
    return org.apache.pekko.cluster.sharding.ClusterSharding.get(system);
  }
}
