package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.proto.rows.CommandDigest;
import java.util.Optional;

/**
 * A caller's key.
 *
 * @param digest empty if it is made from the fields of each command
 */
public record GivenKey(String key, Optional<CommandDigest> digest) {}
