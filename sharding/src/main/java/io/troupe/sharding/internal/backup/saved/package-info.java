/** The entities of a backup, put together from its chain and recovered without a restore. */
@NullMarked
package io.troupe.sharding.internal.backup.saved;

import org.jspecify.annotations.NullMarked;
