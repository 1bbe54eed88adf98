package io.troupe.sharding.internal.shard.rolling;

import com.typesafe.config.Config;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * The keys by which the latest release chooses its engine. Its nodes may share their configuration
 * with upgraded ones, and would change their engine without these keys. So {@code reference.conf}
 * knows them, as null.
 */
public final class IgnoredSettings {
  private IgnoredSettings() {}

  /** Logs a warning for each of them that is set. */
  public static void warnOf(Config config) {
    for (String key : List.of("troupe.sharding.state.engine", "troupe.sharding.state.native")) {
      if (config.hasPath(key)) {
        LoggerFactory.getLogger(IgnoredSettings.class)
            .warn(
                "{} has no effect: the shards' state is always on RocksDB. Remove the key when all"
                    + " nodes are upgraded; the next release refuses it",
                key);
      }
    }
  }
}
