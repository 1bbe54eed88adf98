/** One shard: the requests to it, its state machine, and the database of its state. */
@NullMarked
package io.troupe.sharding.internal.shard;

import org.jspecify.annotations.NullMarked;
