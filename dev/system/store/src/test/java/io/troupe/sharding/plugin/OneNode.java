package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;

/** A node without a network that holds all shards, with its data in a directory. */
final class OneNode {
  private OneNode() {}

  static Config config(Path directory) {
    return ConfigFactory.parseString(
        """
        pekko.persistence.journal.plugin = troupe.sharding.journal
        pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
        pekko.persistence.state.plugin = troupe.sharding.durable-state
        pekko.loggers = ["org.apache.pekko.event.slf4j.Slf4jLogger"]
        pekko.logger-startup-timeout = 60s
        pekko.logging-filter = "org.apache.pekko.event.slf4j.Slf4jLoggingFilter"
        pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
        troupe { node-id = node-1, data-dir = "%s", sharding.shards = 3 }
        """
            .formatted(directory.resolve("node-1")));
  }
}
