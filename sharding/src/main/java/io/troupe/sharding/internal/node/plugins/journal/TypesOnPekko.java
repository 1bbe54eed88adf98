package io.troupe.sharding.internal.node.plugins.journal;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.ConfiguredPlugins;
import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.base.SwitchSettings;
import java.util.List;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * Keeps the types that stay with Pekko's sharding from the default plugin of a switched node, while
 * another plugin may have their data. Thread-safe.
 */
final class TypesOnPekko {
  private final PluginKind kind;
  private final Config config;

  /** The plugins that may have the data; empty if nothing is to be refused. */
  private final List<String> others;

  /** Makes the check for the store's plugin with this id. */
  TypesOnPekko(ActorSystem system, String id, PluginKind kind) {
    this.config = system.settings().config();
    SwitchSettings settings = SwitchSettings.read(config);
    ClassLoader loader = ((ExtendedActorSystem) system).dynamicAccess().classLoader();
    this.kind = kind;
    this.others =
        settings.isEnabled() && !settings.onPekko().isEmpty() && id.equals(kind.defaultId(config))
            ? ConfiguredPlugins.withData(config, loader, kind)
            : List.of();
  }

  /**
   * Checks an actor that recovers. Pekko's store of remembered entities is such an actor, too.
   *
   * @throws TroupeConfigurationException if Pekko's sharding runs it
   */
  void check(ActorPath actor) {
    if (!others.isEmpty() && actor.toStringWithoutAddress().startsWith(guardian())) {
      throw new TroupeConfigurationException(
          ("%s belongs to a type in %s.on-pekko, and would recover from Troupe's default plugin,"
                  + " although its data may be in %s. Name that plugin in %s. If the data is in"
                  + " Troupe, move the type to on-troupe, or name a copy of the section %s that has"
                  + " shares-data = on")
              .formatted(
                  Printable.of(actor.toStringWithoutAddress()),
                  SwitchSettings.KEY,
                  String.join(" or ", others),
                  whereToName(),
                  kind.ownId()));
    }
  }

  private String guardian() {
    return "/system/" + config.getString("pekko.cluster.sharding.guardian-name") + "/";
  }

  private String whereToName() {
    return switch (kind) {
      case JOURNAL ->
          "journalPluginId, and for Pekko's own actors in pekko.cluster.sharding.journal-plugin-id";
      case SNAPSHOTS ->
          "snapshotPluginId, and for Pekko's own actors in"
              + " pekko.cluster.sharding.snapshot-plugin-id";
      case STATES -> "durableStateStorePluginId";
    };
  }
}
