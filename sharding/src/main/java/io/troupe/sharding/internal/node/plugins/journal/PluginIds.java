package io.troupe.sharding.internal.node.plugins.journal;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a second id for a plugin. All ids of one kind reach the same data, whereas an application
 * may expect two journals to be separate. A switched node refuses the id. Other nodes report it,
 * since released programs may have one. Thread-safe.
 */
public final class PluginIds {
  private static final Logger LOG = LoggerFactory.getLogger(PluginIds.class);
  private static final String SHARES_DATA = "shares-data";
  private static final String CLASS = ".class";

  enum Kind {
    JOURNAL("pekko.persistence.journal.plugin", "troupe.sharding.journal"),
    SNAPSHOTS("pekko.persistence.snapshot-store.plugin", "troupe.sharding.snapshot-store"),
    STATES("pekko.persistence.state.plugin", "troupe.sharding.durable-state");

    private final String defaultKey;
    private final String ownId;

    Kind(String defaultKey, String ownId) {
      this.defaultKey = defaultKey;
      this.ownId = ownId;
    }

    private boolean has(Config system, String id) {
      return !id.isEmpty()
          && system.hasPath(id + CLASS)
          && system.getAnyRef(id + CLASS).equals(system.getString(ownId + CLASS));
    }

    /** Returns the id of Pekko's default plugin, if that is the store's. */
    private Optional<String> defaultId(Config system) {
      return Optional.of(system.getString(defaultKey)).filter(id -> has(system, id));
    }
  }

  private final Config system;
  private final boolean isSwitched;

  /** The default id, or else the first that started. */
  private final Map<Kind, String> owners = new ConcurrentHashMap<>();

  /** The first of each kind. The log has all. */
  private final Map<Kind, Finding> problems = new ConcurrentSkipListMap<>();

  PluginIds(Config system) {
    this.system = system;
    this.isSwitched = SwitchSettings.read(system).isEnabled();
  }

  /** Refuses the second ids in the configuration of a switched node, before any plugin starts. */
  public static void checkSections(Config system) {
    List<String> ids =
        system.entrySet().stream()
            .map(Map.Entry::getKey)
            .filter(key -> key.endsWith(CLASS))
            .map(key -> key.substring(0, key.length() - CLASS.length()))
            .sorted()
            .toList();
    for (Kind kind : Kind.values()) {
      for (String id : ids) {
        if (kind.has(system, id) && !sharesData(system.getConfig(id))) {
          requireOwnId(kind, id);
        }
      }
    }
  }

  /**
   * Notes that a plugin starts. Its section may come from code, and not from the configuration.
   *
   * @throws TroupeConfigurationException on a switched node, for a second id that does not say
   *     {@code shares-data = on}
   */
  void starts(Config section, String id, Kind kind) {
    if (sharesData(section)) {
      return;
    } else if (isSwitched) {
      requireOwnId(kind, id);
      return;
    }
    String owner =
        owners.computeIfAbsent(
            kind,
            any ->
                kind.defaultId(system).filter(it -> !sharesData(system.getConfig(it))).orElse(id));
    if (!owner.equals(id)) {
      problems.putIfAbsent(kind, describe(owner, id));
      LOG.warn("On this node, {}", describe(owner, id).line());
    }
  }

  List<Finding> problems() {
    return List.copyOf(problems.values());
  }

  /** The id that starts first differs from node to node, so Troupe's own always counts as first. */
  private static void requireOwnId(Kind kind, String id) {
    if (!id.equals(kind.ownId)) {
      throw new TroupeConfigurationException(describe(kind.ownId, id).line());
    }
  }

  private static Finding describe(String owner, String id) {
    return FindingCode.PLUGIN_IDS_SHARE_DATA.of(
        "the plugin ids %s and %s reach the same data, as a cluster has one store"
            .formatted(owner, id),
        "use persistence ids that differ between them, and then set %s.%s = on"
            .formatted(id, SHARES_DATA));
  }

  private static boolean sharesData(Config plugin) {
    return plugin.hasPath(SHARES_DATA) && plugin.getBoolean(SHARES_DATA);
  }
}
