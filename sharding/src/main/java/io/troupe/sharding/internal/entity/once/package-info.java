/** Has each command with a key take effect once, and turns an entity's effects into rows. */
@NullMarked
package io.troupe.sharding.internal.entity.once;

import org.jspecify.annotations.NullMarked;
