package io.troupe.sharding.internal.node.plugins.journal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.settings.PluginSections;
import io.troupe.sharding.internal.base.SwitchSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The sections in which Troupe stands in for a replaced plugin. A section that code derives from
 * one inherits Troupe's class. It means Troupe only if it chooses the data of a replaced plugin, as
 * no other data was copied. Each key counts as choosing the data, unless it is known not to.
 */
public final class StandIns {
  /** The key that lists the ids of the replaced plugins. */
  public static final String IDS = "troupe-replaced-ids";

  /** Says how the id of a plugin stays replaced when its artifact is gone. */
  public static final String WITHOUT_ARTIFACT =
      "If the plugin is gone after its migration, set %s.class to Troupe's class of its kind, such"
          + " as io.troupe.sharding.plugin.ReplicatedJournal";

  private static final String REPLACED_ID = "replaced-id";

  /** Matches the keys of Troupe, and those that only tune a plugin or its connections. */
  private static final Pattern CHOOSES_NO_DATA =
      Pattern.compile(
          "(?i)shares-data|replaced-(class|id)|write-plugin|only-one-snapshot|add-shutdown-hook"
              + "|.*(sequence-retrieval|backtracking)[.].*"
              + "|.*(timeout|dispatcher|interval|size|capacity|parallelism|threads|connections?"
              + "|life-?time|idle-time|threshold|exceeding|pool|poolname|password)");

  private StandIns() {}

  /**
   * Returns the section of a replaced id. It keeps the old keys that Troupe's section lacks: Pekko
   * reads some, and the application may read its database's settings there. Troupe keeps each
   * snapshot until it is deleted, which Pekko would not do with {@code only-one-snapshot}.
   *
   * @param ownId of Troupe's plugin of the same kind
   */
  public static Config of(Config config, String id, String ownId) {
    Config old = config.hasPath(id) ? config.getConfig(id) : ConfigFactory.empty();
    String oldClass = old.hasPath("class") ? old.getString("class") : "";
    return ConfigFactory.parseMap(
            Map.of("shares-data", true, REPLACED_ID, id, PluginSections.REPLACED_CLASS, oldClass))
        .withFallback(config.getConfig(ownId))
        .withFallback(old.withoutPath("only-one-snapshot"));
  }

  /** Returns the keys by which two sections may choose different data, sorted. */
  public static List<String> differences(Config one, Config other) {
    Map<String, String> first = choiceOfData(one);
    Map<String, String> second = choiceOfData(other);
    return Stream.concat(first.keySet().stream(), second.keySet().stream())
        .filter(key -> !Objects.equals(first.get(key), second.get(key)))
        .distinct()
        .sorted()
        .toList();
  }

  private static Map<String, String> choiceOfData(Config section) {
    Map<String, String> choice = new HashMap<>();
    section.entrySet().stream()
        .filter(it -> !PluginSections.isKeyOfPekko(ConfigUtil.splitPath(it.getKey()).getFirst()))
        .filter(it -> !CHOOSES_NO_DATA.matcher(it.getKey()).matches())
        .forEach(it -> choice.put(it.getKey(), String.valueOf(it.getValue().unwrapped())));
    return choice;
  }

  /**
   * Refuses a plugin that is derived from a replaced plugin, and chooses other data.
   *
   * @throws TroupeConfigurationException naming the plugin and the fix
   */
  public static void requireCopied(Config node, Config section, String id) {
    refusal(node, section, id)
        .ifPresent(why -> {
          throw new TroupeConfigurationException(why);
        });
  }

  /** Returns why a plugin is refused. Names keys but no values, which may be secret. */
  static Optional<String> refusal(Config node, Config section, String id) {
    if (!section.hasPath(REPLACED_ID) || !node.hasPath(IDS)) {
      return Optional.empty();
    }
    String origin = section.getString(REPLACED_ID);
    if (node.getStringList(IDS).stream()
        .anyMatch(replaced -> differences(section, node.getConfig(replaced)).isEmpty())) {
      return Optional.empty();
    }
    String ownSection =
        id.equals(origin)
            ? "put those settings into the section %s of the node's configuration".formatted(id)
            : "put the section %s into the node's configuration, and add its id to %s.replaces"
                .formatted(id, SwitchSettings.KEY);
    return Optional.of(
        ("the plugin %1$s is refused, as Troupe lacks its data: code derives it from the replaced"
                + " plugin %2$s, and changes %3$s. To bring its data along, %4$s, before `troupe"
                + " migrate start`. To leave its data in the database, let the code use an id that"
                + " is not replaced, and set its class to that of the database's plugin")
            .formatted(
                id,
                origin,
                String.join(", ", differences(section, node.getConfig(origin))),
                ownSection));
  }
}
