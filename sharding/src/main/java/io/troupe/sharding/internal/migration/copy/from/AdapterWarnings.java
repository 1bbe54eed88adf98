package io.troupe.sharding.internal.migration.copy.from;

import com.typesafe.config.Config;
import io.troupe.sharding.CopySource;
import java.util.List;
import java.util.Set;

/** Events are copied as they are stored, so the replicated journal needs the source's adapters. */
public final class AdapterWarnings {
  private static final String OWN_JOURNAL = "troupe.sharding.journal";

  private AdapterWarnings() {}

  public static List<String> of(Config config, CopySource source) {
    String usual = config.getString("pekko.persistence.journal.plugin");
    boolean isOwn =
        !usual.isEmpty()
            && config.hasPath(usual + ".class")
            && config.getString(usual + ".class").equals(config.getString(OWN_JOURNAL + ".class"));
    String own = isOwn ? usual : OWN_JOURNAL;
    Set<Object> here = adaptersOf(config, own);
    return source.journal().stream()
        .flatMap(journal -> adaptersOf(config, journal).stream())
        .filter(adapter -> !here.contains(adapter))
        .map(adapter ->
            "events were copied as they are stored: add %s to %s.event-adapters, with its bindings"
                .formatted(adapter, own))
        .sorted()
        .toList();
  }

  private static Set<Object> adaptersOf(Config config, String journal) {
    String key = journal + ".event-adapters";
    return config.hasPath(key) ? Set.copyOf(config.getObject(key).unwrapped().values()) : Set.of();
  }
}
