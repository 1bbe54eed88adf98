/**
 * The entity and the shards with which a cold JVM runs the code of a leader, and stores nothing.
 */
@NullMarked
package io.troupe.sharding.internal.entity.warmup;

import org.jspecify.annotations.NullMarked;
