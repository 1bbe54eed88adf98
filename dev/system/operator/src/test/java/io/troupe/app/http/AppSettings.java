package io.troupe.app.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;

/** The configuration of an {@code AppNode} that needs no others, on free ports. */
public final class AppSettings {
  static final int MAX_BODY_BYTES = 1_000;

  private AppSettings() {}

  public static Config ofOneNode(Path directory) {
    int port = FreePorts.take(1).get(0);
    return ConfigFactory.load(
        ConfigFactory.parseString(
            String.format(
                """
                troupe.node-id = node-1
                troupe.data-dir = "%s"
                troupe.groups.kv.voters = [node-1]
                troupe.sharding { founding-nodes = [node-1], shards = 3 }
                troupe.app.http { port = 0, max-body-bytes = %d }
                troupe.management.server = off
                # A cold JVM on a busy machine takes seconds for the first write.
                troupe { client.request-timeout = 40s, raft.disk-stall-timeout = 60s }
                pekko.actor.provider = cluster
                pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                pekko.cluster.seed-nodes = ["pekko://troupe@127.0.0.1:%d"]
                pekko.persistence.journal.plugin = troupe.sharding.journal
                pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
                pekko.coordinated-shutdown.exit-jvm = off
                """,
                directory, MAX_BODY_BYTES, port, port)));
  }
}
