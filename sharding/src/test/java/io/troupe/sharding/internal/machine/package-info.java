/** What a shard promises, on a database in a directory and without actors. */
@NullMarked
package io.troupe.sharding.internal.machine;

import org.jspecify.annotations.NullMarked;
