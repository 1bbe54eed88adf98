package io.troupe.compatibility.host;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.projection.ReplicatedProjection;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import io.troupe.sharding.spi.RunningEntities;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.Version;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;

/** Starts a node and asks for a feature. Returns "accepted", or the message of the refusal. */
public final class FeatureUser implements Function<String, String> {
  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Type");

  @Override
  public String apply(String feature) {
    String downing =
        feature.equals("downing") ? "io.troupe.sharding.spi.TroupeDowningProvider" : "";
    Config config =
        ConfigFactory.parseString(
                """
                pekko.version = "%s"
                pekko.cluster.downing-provider-class = "%s"
                pekko.actor.typed.library-extensions = []
                pekko.library-extensions = []
                troupe.sharding.shards = 2
                troupe.sharding.switch.enabled = %s
                """
                    .formatted(Version.current(), downing, feature.equals("switch")))
            .withFallback(ConfigFactory.defaultReference());
    ActorSystem<Void> system =
        Adapter.toTyped(org.apache.pekko.actor.ActorSystem.create("service", config));
    try {
      if (feature.equals("check")) {
        Troupe.check("service", config);
      } else {
        Troupe.get(system);
        use(feature, system);
      }
      return "accepted";
    } catch (TroupeConfigurationException refused) {
      return refused.getMessage();
    } catch (IllegalArgumentException ofPlugin) {
      return String.valueOf(ofPlugin.getCause());
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  private static void use(String feature, ActorSystem<Void> system) {
    switch (feature) {
      case "start", "downing", "switch" -> {}
      case "durable state" ->
          DurableStateStoreRegistry.get(system)
              .getDurableStateStoreFor(ReplicatedStateStore.class, ReplicatedStateStore.IDENTIFIER);
      case "running state" ->
          RunningEntities.state(system, TYPE.name(), "id", (state, number) -> number);
      case "effects" ->
          ReplicatedSharding.get(system)
              .init(Entity.of(TYPE, any -> Behaviors.empty()), DurableEffects.none(TYPE));
      case "projection" ->
          ReplicatedProjection.atLeastOnce(
              ProjectionId.of("name", "key"),
              EventSourcedProvider.eventsByTag(system, ReplicatedReadJournal.IDENTIFIER, "tag"),
              () -> Handler.fromFunction(event -> CompletableFuture.completedStage(Done.done())));
      default -> throw new IllegalArgumentException(feature);
    }
  }
}
