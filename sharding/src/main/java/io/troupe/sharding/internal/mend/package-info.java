/** Plans and carries out the mends of entities. */
@NullMarked
package io.troupe.sharding.internal.mend;

import org.jspecify.annotations.NullMarked;
