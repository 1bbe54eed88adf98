package io.troupe.sharding.internal.entity.views;

import io.troupe.sharding.internal.proto.views.KeyedValue;
import java.util.List;
import java.util.Optional;
import troupe.shaded.protobuf.ByteString;

/**
 * The rows of a page, from all shards.
 *
 * @param next the key of the last row, if more rows follow
 */
public record MergedRows(List<KeyedValue> rows, Optional<ByteString> next) {}
