/** Loads a backup into the shards of a new cluster. */
@NullMarked
package io.troupe.sharding.internal.backup.restore;

import org.jspecify.annotations.NullMarked;
