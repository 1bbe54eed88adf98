package io.troupe.actors.spi;

import java.util.Optional;
import java.util.OptionalInt;

/**
 * The settings in which the groups of a {@link ReplicaHost} differ from {@code troupe.raft} and
 * {@code troupe.client}.
 *
 * @param raftSection the path of a section in the configuration whose keys override those of {@code
 *     troupe.raft}
 * @param maxCommandBytes overrides {@code troupe.client.max-command-bytes}
 * @param announceLeaders whether each change of leader is logged at the level INFO
 */
public record GroupOptions(
    Optional<String> raftSection, OptionalInt maxCommandBytes, boolean announceLeaders) {
  /** Overrides nothing. */
  public static final GroupOptions DEFAULT =
      new GroupOptions(Optional.empty(), OptionalInt.empty(), true);
}
