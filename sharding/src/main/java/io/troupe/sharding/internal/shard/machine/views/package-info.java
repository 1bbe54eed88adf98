/** The rows of views in one shard, and the list of its entities. Nothing is thread-safe. */
@NullMarked
package io.troupe.sharding.internal.shard.machine.views;

import org.jspecify.annotations.NullMarked;
