package io.troupe.sharding.internal.migration.copy.from;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.node.job.Refusal;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Events are copied as they are stored, so the replicated journal needs the source's adapters. */
public final class AdapterCheck {
  private static final String OWN_JOURNAL = "troupe.sharding.journal";
  private static final String CLASS = ".class";

  private AdapterCheck() {}

  /**
   * Checks that each class which the source binds to an adapter is bound under some id of the
   * replicated journal. The adapter may be another one, as its successor in a new release.
   *
   * @throws Refusal if a class is not bound
   */
  public static void require(Config config, CopySource source) {
    if (source.journal().isEmpty()) {
      return;
    }
    String journal = source.journal().get();
    String ownClass = config.getString(OWN_JOURNAL + CLASS);
    Set<String> unbound = new TreeSet<>(boundIn(config, journal));
    config.entrySet().stream()
        .filter(it -> it.getKey().endsWith(CLASS) && ownClass.equals(it.getValue().unwrapped()))
        .map(Map.Entry::getKey)
        .map(key -> key.substring(0, key.length() - CLASS.length()))
        .forEach(own -> unbound.removeAll(boundIn(config, own)));
    if (!unbound.isEmpty()) {
      throw new Refusal(
          ("events are copied as they are stored, and %1$s has event adapters for %2$s, which this"
                  + " store lacks: give %3$s the event-adapters and event-adapter-bindings of %1$s")
              .formatted(journal, unbound, OWN_JOURNAL));
    }
  }

  private static Set<String> boundIn(Config config, String journal) {
    try {
      return config.getObject(journal + ".event-adapter-bindings").keySet();
    } catch (ConfigException noneOrNoPlugin) {
      return Set.of(); // a wrong plugin id has a refusal of its own
    }
  }
}
