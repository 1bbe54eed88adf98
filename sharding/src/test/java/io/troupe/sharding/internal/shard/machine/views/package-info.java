/** Tests of the package of the same name. */
@NullMarked
package io.troupe.sharding.internal.shard.machine.views;

import org.jspecify.annotations.NullMarked;
