package io.troupe.sharding.internal.entity.link;

import io.troupe.sharding.internal.proto.entity.RegionBatch;
import org.apache.pekko.actor.DeadLetterSuppression;

/**
 * A batch as a message of Artery. A batch that does not arrive is no sign of a lost message: it may
 * be an acknowledgement or a repeat, and its sender tries the other path.
 */
public record Batch(RegionBatch content) implements DeadLetterSuppression {}
