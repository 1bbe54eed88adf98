/** Tells the repeat of a keyed command from another command. Its verdicts never change. */
@NullMarked
package io.troupe.sharding.internal.entity.comparison;

import org.jspecify.annotations.NullMarked;
