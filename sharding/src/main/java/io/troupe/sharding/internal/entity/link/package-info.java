/** Carries messages to entities, and their replies, between two nodes: in batches and in order. */
@NullMarked
package io.troupe.sharding.internal.entity.link;

import org.jspecify.annotations.NullMarked;
