package io.troupe.sharding.internal.common;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.GroupOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The settings by which this node keeps and reaches shards, from {@code troupe.sharding}.
 *
 * @param holdTimeout how long a request is tried again before it fails
 * @param compareInterval how often the replicas of a busy shard compare their digests
 * @param maxObjectBytes the largest command
 * @param cacheBytes of heap for what all shards together know of their persistence ids
 * @param refills whether a damaged database is replaced, and filled from other replicas
 * @param scanBytesPerSecond 0 if the database is not verified in the background
 */
public record StoreSettings(
    Duration holdTimeout,
    Duration compareInterval,
    int maxObjectBytes,
    boolean useNative,
    int writeBufferBytes,
    int cacheBytes,
    boolean refills,
    long scanBytesPerSecond,
    Duration scanInterval) {
  private static final String SECTION = "troupe.sharding.";
  private static final long MAX_BYTES = 1 << 30;

  /** The number of writes of the largest size that may wait on a node. */
  public static final int MAX_LARGE_WRITES = 4;

  /** The shards' changes that wait to be written take at most the write buffer divided by this. */
  private static final int SHARE_OF_UNWRITTEN = 8;

  /** More at once would not make a write cheaper. */
  private static final int MAX_UNWRITTEN_BYTES = 256 << 10;

  /** Pieces of writes and queries with the longest id need this, whatever other groups may have. */
  private static final int MAX_COMMAND_BYTES = 128 << 10;

  /** The settings in which the groups of shards differ from other groups. */
  public static final GroupOptions GROUP_OPTIONS =
      new GroupOptions(
          Optional.of("troupe.sharding.raft"),
          OptionalInt.of(MAX_COMMAND_BYTES),
          /* announceLeaders= */ false);

  public static StoreSettings read(Config system) {
    return new StoreSettings(
        system.getDuration(SECTION + "hold-timeout"),
        compareInterval(system),
        bytes(system, "max-object-bytes"),
        system.getBoolean(SECTION + "state.native"),
        bytes(system, "state.write-buffer-size"),
        bytes(system, "state.cache-size"),
        system.getBoolean(SECTION + "state.refill"),
        scanRate(system),
        scanInterval(system));
  }

  /** Returns how long a member of the Pekko Cluster must be unreachable before it is downed. */
  public static Duration downAfter(Config system) {
    String key = "troupe.sharding.down-after";
    Duration after = system.getDuration(key);
    if (after.compareTo(Duration.ofSeconds(2)) < 0 || after.compareTo(Duration.ofHours(1)) > 0) {
      throw new TroupeConfigurationException(
          key + " = " + system.getValue(key).unwrapped() + ": use a duration from 2s to 1 hour");
    }
    return after;
  }

  public int maxUploadBytes() {
    return (int) Math.min(Integer.MAX_VALUE, (long) MAX_LARGE_WRITES * maxObjectBytes);
  }

  /** Returns how many bytes of a shard may wait in memory to be written to LevelDB together. */
  public int maxUnwrittenBytes(int shards) {
    return Math.min(writeBufferBytes / SHARE_OF_UNWRITTEN / shards, MAX_UNWRITTEN_BYTES);
  }

  private static Duration compareInterval(Config system) {
    Duration interval = system.getDuration(SECTION + "state.compare-interval");
    if (interval.compareTo(Duration.ofSeconds(3)) < 0) {
      throw new TroupeConfigurationException(
          "troupe.sharding.state.compare-interval = "
              + interval.toMillis()
              + " ms: use 3s or more, so that all replicas have time to answer");
    }
    return interval;
  }

  private static long scanRate(Config system) {
    return system.getBytes(SECTION + "state.scan-rate") == 0 ? 0 : bytes(system, "state.scan-rate");
  }

  private static Duration scanInterval(Config system) {
    Duration interval = system.getDuration(SECTION + "state.scan-interval");
    if (interval.compareTo(Duration.ofSeconds(1)) < 0 || interval.toDays() > 100) {
      throw new TroupeConfigurationException(
          "troupe.sharding.state.scan-interval = "
              + system.getValue(SECTION + "state.scan-interval").unwrapped()
              + ": use a duration from 1 second to 100 days");
    }
    return interval;
  }

  private static int bytes(Config system, String key) {
    long bytes = system.getBytes(SECTION + key);
    if (bytes < 64 << 10 || bytes > MAX_BYTES) {
      throw new TroupeConfigurationException(
          SECTION + key + " = " + bytes + ": use a size from 64 KiB to 1 GiB");
    }
    return (int) bytes;
  }
}
