/**
 * Cases that run on Cluster Sharding and on Troupe, and must observe the same. See {@link
 * io.troupe.sharding.conformance.Cases}.
 */
@NullMarked
package io.troupe.sharding.conformance;

import org.jspecify.annotations.NullMarked;
