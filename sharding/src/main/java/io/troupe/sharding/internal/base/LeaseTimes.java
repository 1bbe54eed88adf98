package io.troupe.sharding.internal.base;

import com.typesafe.config.Config;
import io.troupe.persistence.internal.settings.Section;
import java.time.Duration;
import org.apache.pekko.coordination.lease.TimeoutSettings;

/** The bounds of the times of Pekko's leases. */
public final class LeaseTimes {
  public static final Duration SHORTEST = Duration.ofMillis(10);
  public static final Duration LONGEST = Duration.ofDays(1);

  private LeaseTimes() {}

  /** Checks {@code troupe.sharding.lease}, which Pekko reads only for the first lease. */
  public static void check(Config config) {
    Section store = StoreSettings.section(config);
    store.duration("lease.heartbeat-timeout", SHORTEST, LONGEST);
    store.duration("lease.lease-operation-timeout", SHORTEST, LONGEST);
    if (!store.text("lease.heartbeat-interval").isEmpty()) { // Pekko derives an empty one
      store.duration("lease.heartbeat-interval", SHORTEST, LONGEST);
    }
    store.checked(
        "lease.heartbeat-timeout",
        () -> TimeoutSettings.apply(config.getConfig(store.pathOf("lease"))));
  }
}
