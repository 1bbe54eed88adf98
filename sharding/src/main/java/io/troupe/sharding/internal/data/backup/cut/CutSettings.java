package io.troupe.sharding.internal.data.backup.cut;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import java.time.Duration;

/**
 * The cost that a cut may have for writers, from {@code troupe.sharding.backup}.
 *
 * @param hold how long a writer waits for the first try to take a cut
 * @param maxHold the same for later tries
 * @param bytesPerSecond of records that are read; 0 for no limit
 */
public record CutSettings(Duration hold, Duration maxHold, long bytesPerSecond) {
  private static final String PREFIX = "troupe.sharding.backup.";
  private static final Duration SHORTEST_HOLD = Duration.ofMillis(1);
  private static final Duration LONGEST_HOLD = Duration.ofSeconds(10);
  private static final long MIN_RATE = 64 << 10;

  /**
   * Reads the settings.
   *
   * @throws TroupeConfigurationException if one is wrong
   */
  public static CutSettings read(Config system) {
    Duration hold = system.getDuration(PREFIX + "hold-writes");
    Duration maxHold = system.getDuration(PREFIX + "max-hold-writes");
    long rate = system.getBytes(PREFIX + "max-rate");
    if (hold.compareTo(SHORTEST_HOLD) < 0 || hold.compareTo(LONGEST_HOLD) > 0) {
      throw wrong(system, "hold-writes", "use a duration from 1ms to 10s");
    } else if (maxHold.compareTo(hold) < 0 || maxHold.compareTo(LONGEST_HOLD) > 0) {
      throw wrong(system, "max-hold-writes", "use a duration from that of hold-writes to 10s");
    } else if (rate != 0 && rate < MIN_RATE) {
      throw wrong(system, "max-rate", "use 64 KiB or more, or 0 for no limit");
    }
    return new CutSettings(hold, maxHold, rate);
  }

  /** Returns the error for a key below {@code troupe.sharding.backup}. */
  public static TroupeConfigurationException wrong(Config system, String key, String fix) {
    return new TroupeConfigurationException(
        PREFIX + key + " = " + system.getValue(PREFIX + key).unwrapped() + ": " + fix);
  }

  /** Returns how long writers wait in a try, from 0: twice as long after every second one. */
  Duration holdIn(int attempt) {
    Duration grown = hold.multipliedBy(1L << (attempt / 2));
    return grown.compareTo(maxHold) < 0 ? grown : maxHold;
  }
}
