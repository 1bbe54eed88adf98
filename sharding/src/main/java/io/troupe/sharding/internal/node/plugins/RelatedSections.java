package io.troupe.sharding.internal.node.plugins;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.sharding.internal.base.ConfiguredPlugins;
import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.internal.node.plugins.journal.StandIns;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The sections of a configuration that share the fate of replaced plugins. Only JDBC's sections are
 * compared, as other plugins also take settings from outside their sections.
 */
public final class RelatedSections {
  private static final List<String> KEPT =
      List.of(".event-adapters", ".event-adapter-bindings", ".recovery-timeout");

  private RelatedSections() {}

  /**
   * Returns the other sections that have the data of a replaced plugin, each with that plugin.
   *
   * @param left the ids that keep their meaning
   */
  public static Map<String, String> copiesOf(
      Config config, Collection<String> replaced, Collection<String> left) {
    Map<String, String> copies = new TreeMap<>();
    for (String id : ConfiguredPlugins.sections(config).toList()) {
      if (!replaced.contains(id) && !left.contains(id)) {
        jdbcAmong(config, replaced)
            .filter(it -> config.getString(it + ".class").equals(config.getString(id + ".class")))
            .filter(
                it -> StandIns.differences(config.getConfig(it), config.getConfig(id)).isEmpty())
            .findFirst()
            .ifPresent(origin -> copies.put(id, origin));
      }
    }
    return copies;
  }

  /**
   * Refuses a read journal that has other tables, or another database, than each replaced plugin.
   *
   * @param line gives the line of the configuration in which the id has a sign
   * @throws TroupeConfigurationException naming the plugin and the fix
   */
  public static void requireSameTables(
      Config config, String id, Collection<String> replaced, UnaryOperator<String> line) {
    Config reading = config.getConfig(id);
    if (jdbcAmong(config, List.of(id)).findAny().isPresent()
        && ConfiguredPlugins.DATABASE_KEYS.stream().anyMatch(reading::hasPath)
        && jdbcAmong(config, replaced)
            .allMatch(it ->
                StandIns.differences(reading, config.getConfig(it)).stream()
                    .anyMatch(key -> key.matches("(tables|slick)[.].*|use-shared-db")))) {
      throw new TroupeConfigurationException(
          ("the read journal %s has other tables, or another database, than the replaced journals."
                  + " If it gives their events, set %s. To leave it on its database, set %s")
              .formatted(id, line.apply(""), line.apply(SwitchSettings.LEAVE)));
    }
  }

  private static Stream<String> jdbcAmong(Config config, Collection<String> ids) {
    return ids.stream()
        .filter(id -> config.hasPath(id + ".class"))
        .filter(id -> config.getString(id + ".class").startsWith(ConfiguredPlugins.JDBC));
  }

  /**
   * Gives the actors that name no plugin the settings that they had before the switch. The default
   * journal and snapshot store get their old ids back, as code may configure them under those ids.
   *
   * @param former the replaced ids that were the defaults, by the ids of Troupe's plugins
   */
  public static Config withDefaults(Config config, Map<String, String> former) {
    Config next = config;
    for (PluginKind kind : PluginKind.values()) {
      Optional<String> id = Optional.ofNullable(former.get(kind.ownId()));
      for (String key : KEPT) {
        if (id.isPresent() && config.hasPath(id.get() + key)) {
          next = next.withFallback(config.getValue(id.get() + key).atPath(kind.ownId() + key));
        }
      }
      if (id.isPresent()
          && kind != PluginKind.STATES
          && kind.defaultId(config).equals(kind.ownId())) {
        String key = kind.ownId().replace("troupe.sharding.", "pekko.persistence.") + ".plugin";
        next = next.withValue(key, ConfigValueFactory.fromAnyRef(id.get()));
      }
    }
    return next;
  }
}
