package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.proto.rows.CommandDigest;
import java.time.Duration;
import java.util.Optional;

/**
 * A caller's key.
 *
 * @param digest empty if it is made from the fields of each command
 * @param pauseOfCall if the key is a call's: the longest pause between its attempts
 */
public record GivenKey(String key, Optional<CommandDigest> digest, Optional<Duration> pauseOfCall) {
  public GivenKey(String key, Optional<CommandDigest> digest) {
    this(key, digest, Optional.empty());
  }

  public GivenKey ofCall(Duration longestPause) {
    return new GivenKey(key, digest, Optional.of(longestPause));
  }
}
