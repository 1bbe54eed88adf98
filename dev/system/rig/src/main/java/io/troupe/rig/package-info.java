/** Starts the clusters of the tests of real nodes. */
@NullMarked
package io.troupe.rig;

import org.jspecify.annotations.NullMarked;
