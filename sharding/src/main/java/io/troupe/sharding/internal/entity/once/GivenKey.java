package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.proto.rows.CommandDigest;
import java.time.Duration;
import java.util.Optional;
import troupe.shaded.protobuf.ByteString;

/**
 * A caller's key.
 *
 * @param digest empty if it is made from the fields of each command
 * @param call present if the key is a call's
 */
public record GivenKey(String key, Optional<CommandDigest> digest, Optional<OfCall> call) {

  /**
   * The call that asks with its key.
   *
   * @param longestPause between its attempts
   * @param seed of the command
   */
  public record OfCall(Duration longestPause, ByteString seed) {}

  public GivenKey(String key, Optional<CommandDigest> digest) {
    this(key, digest, Optional.empty());
  }

  public GivenKey ofCall(Duration longestPause, ByteString seed) {
    return new GivenKey(key, digest, Optional.of(new OfCall(longestPause, seed)));
  }
}
