package io.troupe.sharding.internal.cluster.ring;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.DurableFile;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Placement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of the ring group's newest state in the data directory. With it, a restarted node knows
 * its shards at once, and whom to ask, whatever its configuration says by now.
 */
public final class RingFile {
  private static final Logger LOG = LoggerFactory.getLogger(RingFile.class);
  private static final String NAME = "ring";

  private final Path file;

  public RingFile(ReplicaHost host) {
    this(host.directory(NAME));
  }

  private RingFile(Path file) {
    this.file = file;
  }

  /** Returns the file of a data directory that need not be open, nor exist. */
  public static RingFile in(Path directory) {
    return new RingFile(directory.resolve(NAME));
  }

  /** Returns the placement in this file; empty if the node knows no store. */
  public Optional<Placement> placement() {
    return Optional.of(read())
        .filter(RingState::hasTable)
        .map(known -> RingRecords.placement(known, false));
  }

  /** Returns whether, according to this file, every shard has replicas on several nodes. */
  public boolean isReplicated() {
    return placement().filter(Placement::isReplicated).isPresent();
  }

  /** Returns whether the node knows a store, without reading the file. */
  public boolean exists() {
    return Files.exists(file);
  }

  public RingState read() {
    try {
      return exists()
          ? RingState.parseFrom(DurableFile.readAll(file))
          : RingState.getDefaultInstance();
    } catch (IOException unreadable) {
      throw new TroupeConfigurationException(
          file
              + " cannot be read ("
              + unreadable
              + "); delete it, the other nodes have its content",
          unreadable);
    }
  }

  void write(RingState state) {
    try {
      DurableFile.write(file, state::writeTo);
    } catch (IOException failed) {
      LOG.warn("{} could not be written; the next change is written to it again", file, failed);
    }
  }
}
