package io.troupe.sharding.internal.backup.cut;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.sharding.internal.base.StoreSettings;
import java.time.Duration;

/**
 * The cost that a cut may have for writers, from {@code troupe.sharding.backup}.
 *
 * @param hold how long a writer waits for the first try to take a cut
 * @param maxHold the same for later tries
 * @param bytesPerSecond of records that are read; 0 for no limit
 */
public record CutSettings(Duration hold, Duration maxHold, long bytesPerSecond) {
  private static final Duration SHORTEST_HOLD = Duration.ofMillis(1);
  private static final Duration LONGEST_HOLD = Duration.ofSeconds(10);
  private static final long MIN_RATE = 64 << 10;

  /**
   * Reads the settings.
   *
   * @throws TroupeConfigurationException if one is wrong
   */
  public static CutSettings read(Config system) {
    Section store = StoreSettings.section(system);
    Duration hold = store.duration("backup.hold-writes", SHORTEST_HOLD, LONGEST_HOLD);
    long rate = store.bytes("backup.max-rate", 0);
    store.require(
        rate == 0 || rate >= MIN_RATE, "backup.max-rate", "use 64 KiB or more, or 0 for no limit");
    return new CutSettings(
        hold, store.duration("backup.max-hold-writes", hold, LONGEST_HOLD), rate);
  }

  /** Returns how long writers wait in a try, from 0: twice as long after every second one. */
  Duration holdIn(int attempt) {
    Duration grown = hold.multipliedBy(1L << (attempt / 2));
    return grown.compareTo(maxHold) < 0 ? grown : maxHold;
  }
}
