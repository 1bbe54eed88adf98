/** Moves data into the store and out of it: exports, imports, copies, and their rehearsal. */
@NullMarked
package io.troupe.sharding.internal.mover;

import org.jspecify.annotations.NullMarked;
