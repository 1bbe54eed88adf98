package io.troupe.sharding.internal.cluster.ring;

import com.typesafe.config.Config;
import io.troupe.actors.spi.NodeKind;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.sharding.internal.base.StoreSettings;
import java.util.List;

/**
 * Says when a node may found a store. Empty disks look the same at a first start as after a loss.
 */
public enum FoundingRule {
  /** The founding nodes found a store when they all run, and find none. Only for laptops. */
  AUTOMATIC,
  /** Only {@code troupe init}, a restore or the start of a migration founds a store. */
  BY_COMMAND;

  /** The line that has a laptop wait as a server does. */
  public static final String SETTING = "troupe.sharding.bootstrap = command";

  /**
   * Returns the rule of the node that has this configuration.
   *
   * @throws io.troupe.actors.TroupeConfigurationException naming the key and the fix
   */
  public static FoundingRule read(Config config) {
    Section store = StoreSettings.section(config);
    String bootstrap = store.text("bootstrap");
    store.require(
        List.of("automatic", "command").contains(bootstrap),
        "bootstrap",
        "use automatic or command");
    return bootstrap.equals("command") || NodeKind.of(config).isServer() ? BY_COMMAND : AUTOMATIC;
  }

  public boolean isByCommand() {
    return this == BY_COMMAND;
  }
}
