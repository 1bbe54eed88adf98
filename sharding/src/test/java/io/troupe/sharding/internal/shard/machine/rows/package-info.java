/** Tests of the package of the same name. */
@NullMarked
package io.troupe.sharding.internal.shard.machine.rows;

import org.jspecify.annotations.NullMarked;
