package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.CopyProgress;
import io.troupe.persistence.DiskSpace;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;

/** Says how much remains of the copies of shards that this node gets. Pure. */
final class CopyCheck {
  private static final Duration IN_MINUTES_FROM = Duration.ofMinutes(2);

  private CopyCheck() {}

  static Finding findingOf(CopyProgress copies) {
    String left =
        copies
            .timeLeft()
            .map(time ->
                "about " + DiskSpace.inMib(copies.bytesLeft()) + " and " + text(time) + " remain")
            .orElse("their size is not known before a leader has read its shard");
    return FindingCode.COPIES_UNDER_WAY.of(
        "this node receives snapshots of shards (%d under way, %d waiting): %s"
            .formatted(copies.underWay(), copies.waiting(), left),
        "wait, and stop no other node");
  }

  private static String text(Duration time) {
    return time.compareTo(IN_MINUTES_FROM) < 0
        ? (time.toSeconds() + 1) + " s"
        : time.plusSeconds(30).toMinutes() + " min";
  }
}
