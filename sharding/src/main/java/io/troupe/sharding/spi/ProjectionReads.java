package io.troupe.sharding.spi;

import org.apache.pekko.stream.Attributes;

/**
 * Marks the stream of a projection whose offset is in this store. Its queries by tag and by slices
 * also give the deleted events that the store keeps for projections, and no events that a repair
 * has taken back.
 */
public enum ProjectionReads implements Attributes.Attribute {
  INSTANCE
}
