/** Work on the data of the whole store: backups, restores, exports and copies. */
@NullMarked
package io.troupe.sharding.internal.data;

import org.jspecify.annotations.NullMarked;
