package io.troupe.sharding.spi;

/**
 * A job that runs on this node, or has run. It names no entity and no file.
 *
 * @param action such as "take a backup"
 * @param state running; then done, refused or unknown
 * @param startMillis since 1970
 * @param step this and the rest are its last {@link io.troupe.sharding.Progress}; empty without one
 */
public record JobSummary(
    String action, String state, long startMillis, String step, long done, long total) {
  /** The state of a job that has not ended. */
  public static final String RUNNING = "running";

  /** The beginning of a step that is no work, but a warning for the operator. */
  public static final String WARNING = "warning: ";
}
