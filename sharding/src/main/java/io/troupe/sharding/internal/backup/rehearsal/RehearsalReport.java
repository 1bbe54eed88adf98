package io.troupe.sharding.internal.backup.rehearsal;

import io.troupe.sharding.Backup;
import java.util.List;

/**
 * The counts and findings of the rehearsal of a release. The API makes its own result of it, and
 * says what the components mean.
 */
public record RehearsalReport(
    Backup backup,
    long entities,
    long sends,
    long timers,
    long replies,
    List<Finding> findings,
    List<String> warnings) {

  /** The things that can fail, in the order of the findings. */
  public enum Kind {
    TYPE,
    RECOVERY,
    OLD_EVENT,
    SEND,
    TIMER,
    REPLY,
    VIEW,
    STATE,
    REPLAY
  }

  /** The failures of one kind and type that have the same cause. */
  public record Finding(Kind kind, String type, String cause, long count, List<String> ids) {}
}
