/** Tests of the package of the same name. */
@NullMarked
package io.troupe.sharding.internal.cluster.maintenance;

import org.jspecify.annotations.NullMarked;
