package io.troupe.sharding.internal.node.lease;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.LeaseTimes;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import java.time.Duration;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.TimeoutSettings;

/** The checked settings of one owner of a lease. Pekko checks the interval against the timeout. */
record LeaseTerms(
    String name, String owner, Duration interval, Duration timeout, Duration operationTimeout) {
  private static final int MAX_NAME_BYTES = 1 << 10;

  LeaseTerms {
    requireName("name of a lease", name);
    requireName("owner of a lease", owner);
    requireTime(name, "heartbeat-interval", interval);
    requireTime(name, "heartbeat-timeout", timeout);
    requireTime(name, "lease-operation-timeout", operationTimeout);
  }

  static LeaseTerms of(LeaseSettings settings) {
    TimeoutSettings times = settings.timeoutSettings();
    return new LeaseTerms(
        settings.leaseName(),
        settings.ownerName(),
        times.getHeartbeatInterval(),
        times.getHeartbeatTimeout(),
        times.getOperationTimeout());
  }

  private static void requireName(String kind, String text) {
    if (text.isBlank() || text.getBytes(UTF_8).length > MAX_NAME_BYTES) {
      throw Names.refused(
          kind, text, "is blank or too long: use 1 to " + MAX_NAME_BYTES + " bytes of UTF-8");
    }
    Names.require(kind, text);
  }

  private static void requireTime(String name, String key, Duration time) {
    if (time.compareTo(LeaseTimes.SHORTEST) < 0 || time.compareTo(LeaseTimes.LONGEST) > 0) {
      throw Names.refused(
          "lease", name, "has a %s of %d ms: use 10 ms to 1 day".formatted(key, time.toMillis()));
    }
  }

  /** Names the lease in messages. */
  @Override
  public String toString() {
    return "the lease %s of owner %s".formatted(Printable.of(name), Printable.of(owner));
  }
}
