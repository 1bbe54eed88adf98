/** Nodes on small volumes that fill up. */
@NullMarked
package io.troupe.sharding.volumes;

import org.jspecify.annotations.NullMarked;
