package io.troupe.sharding.internal.node.plugins.journal;

import com.typesafe.config.Config;
import io.troupe.sharding.internal.base.ConfiguredPlugins;
import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.internal.shard.client.HostTerm;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorPath;
import org.jspecify.annotations.Nullable;

/**
 * Finds persistence ids that are made of the names of an entity's ancestors. In Cluster Sharding
 * those are the shard id and the type name, and here they are not. Thread-safe.
 */
final class IdsFromPaths {
  private final Config config;
  private final ClassLoader loader;

  /** Searches the configuration, so it is found out only when it is needed. */
  private volatile @Nullable Boolean hasOtherPlugins;

  IdsFromPaths(Config config, ClassLoader loader) {
    this.config = config;
    this.loader = loader;
  }

  /**
   * Checks the id of an actor that recovers.
   *
   * @throws IllegalArgumentException if the id would be another one after a failover
   */
  void check(String persistenceId, ActorPath actor) {
    if (HostTerm.isPartOf(persistenceId, actor)) {
      throw Names.refused(
          "persistence id",
          persistenceId,
          "contains the name of the entity's parent, which changes with each leader of its shard,"
              + " so the entity would not find its data again: make the id of the type and the"
              + " entity's id");
    }
  }

  /**
   * Checks an id under which an actor has found no data. An id that has data stays usable.
   *
   * @throws IllegalArgumentException if Cluster Sharding would have made another id, unless the
   *     configuration says that no data comes from there
   */
  void checkUnused(String persistenceId, ActorPath actor) {
    if (!HostTerm.hasRegionOf(persistenceId, actor)) {
      return;
    }
    String why =
        "contains the name of the entity's region, which in Cluster Sharding is that of the type"
            + " alone, so the entity would not find its data from there: make the id of the type's"
            + " name and the entity's id";
    if (hasOtherPlugins()) {
      throw Names.refused("persistence id", persistenceId, why);
    } else if (!SwitchSettings.read(config).replaces().contains(SwitchSettings.NOTHING)) {
      throw Names.refused(
          "persistence id",
          persistenceId,
          "%s. If no entity has data from Cluster Sharding, set %s.replaces = nothing"
              .formatted(why, SwitchSettings.KEY));
    }
  }

  private boolean hasOtherPlugins() {
    Boolean found = hasOtherPlugins;
    if (found == null) {
      found =
          SwitchSettings.read(config).replacesPlugins()
              || Stream.of(PluginKind.values())
                  .anyMatch(kind -> !ConfiguredPlugins.withData(config, loader, kind).isEmpty());
      hasOtherPlugins = found;
    }
    return found;
  }
}
