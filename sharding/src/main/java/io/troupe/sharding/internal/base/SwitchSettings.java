package io.troupe.sharding.internal.base;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.Printable;
import io.troupe.persistence.internal.settings.Section;
import java.util.List;

/**
 * The settings of {@code troupe.sharding.switch}.
 *
 * @param isEnabled whether Pekko's entry points for sharding and daemon processes lead to Troupe
 * @param switchesSingletons whether Pekko's typed singletons do so, too
 * @param onPekko the entity types that stay with Cluster Sharding
 * @param onTroupe the other types; needed only beside {@code onPekko}
 * @param replaces the plugins whose ids mean Troupe, and those that are left, as the user names
 *     them
 */
public record SwitchSettings(
    boolean isEnabled,
    boolean switchesSingletons,
    List<String> onPekko,
    List<String> onTroupe,
    List<String> replaces) {
  public static final String KEY = "troupe.sharding.switch";

  /** The value of {@code replaces} for an application without data in a database. */
  public static final String NOTHING = "nothing";

  /** Stands in {@code replaces} before a plugin that keeps its data and its meaning. */
  public static final String LEAVE = "-";

  public SwitchSettings {
    replaces = List.copyOf(replaces);
    onPekko = List.copyOf(onPekko);
    onTroupe = List.copyOf(onTroupe);
  }

  /**
   * Reads and checks the settings.
   *
   * @throws TroupeConfigurationException naming the key and the fix
   */
  public static SwitchSettings read(Config system) {
    Section store = StoreSettings.section(system);
    List<String> onPekko = store.list("switch.on-pekko");
    List<String> onTroupe = store.list("switch.on-troupe");
    List<String> inBoth = onPekko.stream().filter(onTroupe::contains).toList();
    store.require(
        inBoth.isEmpty(),
        "switch.on-pekko",
        "%s.on-troupe names %s too; keep each type in one list".formatted(KEY, inBoth));
    SwitchSettings settings =
        new SwitchSettings(
            store.flag("switch.enabled"),
            store.flag("switch.singletons"),
            onPekko,
            onTroupe,
            store.list("switch.replaces"));
    store.require(
        !settings.replaces.contains(NOTHING) || settings.replaces.size() == 1,
        "switch.replaces",
        "name plugins, or write nothing, but not both");
    store.require(
        !settings.replacesPlugins() || settings.isEnabled,
        "switch.replaces",
        "it needs the switch: put include required(classpath(\"troupe-switch.conf\")) before it");
    store.require(
        !settings.replacesPlugins() || onPekko.isEmpty(),
        "switch.replaces",
        "the types in %s.on-pekko need the real plugins: leave each, as in -jdbc, or leave on-pekko out"
            .formatted(KEY));
    return settings;
  }

  /** Returns whether a new store is closed until it has the data of other plugins. */
  public boolean replacesPlugins() {
    return !replaced().isEmpty();
  }

  /** Returns the names in {@code replaces} whose ids mean Troupe. */
  public List<String> replaced() {
    return replaces.stream().filter(it -> !it.equals(NOTHING) && !it.startsWith(LEAVE)).toList();
  }

  /** Returns the names that {@code replaces} leaves, without their sign. */
  public List<String> left() {
    return replaces.stream()
        .filter(it -> it.startsWith(LEAVE))
        .map(it -> it.substring(LEAVE.length()))
        .toList();
  }

  /**
   * Refuses a type that the lists leave out, unless both are empty. A node cannot know which types
   * the application will start, so only complete lists show a misspelt name in time.
   */
  public void requireListed(String type) {
    boolean hasLists = !onPekko.isEmpty() || !onTroupe.isEmpty();
    if (hasLists && !onPekko.contains(type) && !onTroupe.contains(type)) {
      throw new TroupeConfigurationException(
          ("the entity type %s is neither in %s.on-pekko = %s nor in %s.on-troupe = %s. Correct its"
                  + " spelling there, or add it to one list. To run all types on Troupe, leave both"
                  + " lists empty")
              .formatted(Printable.of(type), KEY, onPekko, KEY, onTroupe));
    }
  }
}
