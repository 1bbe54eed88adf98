/** Tests of how entities run. */
@NullMarked
package io.troupe.sharding.internal.entity;

import org.jspecify.annotations.NullMarked;
