/** What a shard promises, on a database in a directory and without actors. */
@NullMarked
package io.troupe.sharding.internal.shard.machine;

import org.jspecify.annotations.NullMarked;
