package io.troupe.sharding.internal.base;

import com.typesafe.config.Config;
import io.troupe.persistence.internal.settings.Section;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings for a node whose stop would cost a majority.
 *
 * @param phase the phase of the coordinated shutdown in which the node waits
 * @param timeout the longest wait: {@code leave-timeout}, unless the phase allows less
 * @param waitsForAbsentNodes whether the node also waits if its shards cannot move
 * @param warning why the wait is shorter than configured, if it is
 */
public record LeaveSettings(
    String phase, Duration timeout, boolean waitsForAbsentNodes, Optional<String> warning) {

  private static final String OWN_PHASE = "troupe-leave";
  private static final String PEKKO_PHASE = "before-service-unbind";
  private static final String SHUTDOWN = "pekko.coordinated-shutdown.";
  private static final String ORDER = SHUTDOWN + "phases." + PEKKO_PHASE + ".depends-on";

  /**
   * Reads the settings. Troupe's phase comes first unless the application has replaced the order.
   */
  public static LeaveSettings read(Config system) {
    Section store = StoreSettings.section(system);
    Duration wanted = store.duration("leave-timeout", Duration.ZERO, Duration.ofDays(1));
    boolean waits = store.flag("leave-waits-for-absent-nodes");
    boolean comesFirst = system.hasPath(ORDER) && system.getStringList(ORDER).contains(OWN_PHASE);
    String phase = comesFirst && !wanted.isZero() ? OWN_PHASE : PEKKO_PHASE;
    String limit = SHUTDOWN + "phases." + phase + ".timeout";
    Duration allowed =
        system.getDuration(system.hasPath(limit) ? limit : SHUTDOWN + "default-phase-timeout");
    if (allowed.compareTo(wanted) >= 0) {
      return new LeaveSettings(phase, wanted, waits, Optional.empty());
    }
    String fix = comesFirst ? "raise " + limit : "add " + OWN_PHASE + " to " + ORDER;
    return new LeaveSettings(
        phase,
        allowed,
        waits,
        Optional.of(
            "troupe.sharding.leave-timeout is %d s, but the shutdown of this node waits only %d s: %s"
                .formatted(wanted.toSeconds(), allowed.toSeconds(), fix)));
  }
}
