package io.troupe.sharding.internal.entity.link;

import io.troupe.sharding.internal.proto.entity.RegionBatch;

/** A batch as a message of Artery. */
public record Batch(RegionBatch content) {}
