/** Plans and carries out the mends of entities. */
@NullMarked
package io.troupe.sharding.internal.backup.mend;

import org.jspecify.annotations.NullMarked;
