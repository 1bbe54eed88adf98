package io.troupe.sharding.internal.cluster.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.DurableFile;
import io.troupe.sharding.internal.cluster.ring.KnownStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The finding that this node has founded a second store. A file keeps it, as a restarted node would
 * serve that store again until it has met its peers.
 */
public final class SecondStore {
  private static final Logger LOG = LoggerFactory.getLogger(SecondStore.class);
  private static final String FILE = "second-store";

  /** The way back to its store for a founder without its disk. */
  static final String REMEDY =
      "put the old disk back, or start it with an empty troupe.data-dir and"
          + " troupe.sharding.bootstrap = command, and follow `troupe status`";

  private SecondStore() {}

  /**
   * Refuses a directory in which an earlier run has found a second store.
   *
   * @throws TroupeConfigurationException naming both stores and the fix
   */
  public static void refuse(ReplicaHost host) {
    Path file = host.directory(FILE);
    if (Files.exists(file)) {
      throw new TroupeConfigurationException(withAdvice(findingIn(file), file));
    }
  }

  private static String findingIn(Path file) {
    try {
      return new String(DurableFile.readAll(file), UTF_8);
    } catch (IOException unreadable) {
      return "This node has bootstrapped a second store";
    }
  }

  /** Stores and logs the finding. */
  static void note(ReplicaHost host, long ownFoundedMillis, KnownStore first) {
    Path file = host.directory(FILE);
    String finding =
        ("This node has bootstrapped a second store at %s: the store that was bootstrapped at %s,"
                + " with the voters %s, counts it as a member")
            .formatted(
                Instant.ofEpochMilli(ownFoundedMillis),
                Instant.ofEpochMilli(first.foundedMillis()),
                first.voters());
    try {
      DurableFile.write(file, out -> out.write(finding.getBytes(UTF_8)));
    } catch (IOException failed) {
      LOG.error("{} could not be written: do not start this node again as it is", file, failed);
    }
    LOG.error("{}", withAdvice(finding, file));
  }

  private static String withAdvice(String finding, Path file) {
    return ("%s. The node serves neither, and has deleted nothing. Keep its directory, which has"
            + " the second store's writes. To return the node to the first store, %s. To run"
            + " the second store, keep the first store's nodes away from it, and delete %s")
        .formatted(finding, REMEDY, file);
  }
}
