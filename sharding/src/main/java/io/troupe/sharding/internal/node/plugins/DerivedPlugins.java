package io.troupe.sharding.internal.node.plugins;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Plugin;
import io.troupe.sharding.internal.node.plugins.journal.Plugins;
import io.troupe.sharding.internal.node.plugins.journal.StandIns;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Configures plugins that only read. Each has the settings, and so the event adapters, of the
 * replicated plugin that a behavior would use. Thread-safe.
 */
public final class DerivedPlugins {
  private final Config node;

  /** By class and id, for the behaviors that have no configuration of their own. */
  private final Map<String, Plugin> known = new ConcurrentHashMap<>();

  public DerivedPlugins(Config node) {
    this.node = node;
  }

  public static boolean isReplicated(Config config, String id) {
    return !id.isEmpty()
        && config.hasPath(id + ".class")
        && config.getString(id + ".class").startsWith("io.troupe.sharding.plugin.");
  }

  /** Returns the id of the plugin that a behavior uses for a kind, unless that is replicated. */
  public static Optional<String> otherThanReplicated(Config node, String kind, Plugin own) {
    String id =
        own.id().isEmpty() ? node.getString("pekko.persistence." + kind + ".plugin") : own.id();
    Config all = own.config().map(it -> it.withFallback(node)).orElse(node);
    return isReplicated(all, id) ? Optional.empty() : Optional.of(id);
  }

  /**
   * Returns a plugin of a class, in place of a behavior's own.
   *
   * @param kind "journal" or "snapshot-store"
   */
  public Plugin of(Plugin own, String kind, Class<?> plugin) {
    return own.config().isPresent()
        ? derive(own, kind, plugin)
        : known.computeIfAbsent(plugin + " " + own.id(), key -> merged(derive(own, kind, plugin)));
  }

  /**
   * Pekko merges a plugin's configuration with the node's several times in each recovery. After a
   * fallback that is no object, a configuration ignores further ones, and so that costs nothing.
   */
  private Plugin merged(Plugin plugin) {
    return new Plugin(
        plugin.id(),
        plugin
            .config()
            .map(own -> own.withFallback(node).withFallback(ConfigValueFactory.fromAnyRef(0))));
  }

  private Plugin derive(Plugin own, String kind, Class<?> plugin) {
    Config all = own.config().map(it -> it.withFallback(node)).orElse(node);
    String model =
        Stream.of(own.id(), node.getString("pekko.persistence." + kind + ".plugin"))
            .filter(id -> isReplicated(all, id))
            .findFirst()
            .orElse("troupe.sharding." + kind);
    StandIns.requireCopied(node, all.getConfig(model), model);
    // The replicated journal has no replay filter either.
    Map<String, Object> changes =
        Map.of("class", plugin.getName(), "shares-data", true, "replay-filter.mode", "off");
    String id = Plugins.READ_ONLY + "." + plugin.getSimpleName() + "." + model;
    return new Plugin(
        id,
        Optional.of(ConfigFactory.parseMap(changes).withFallback(all.getConfig(model)).atPath(id)));
  }
}
