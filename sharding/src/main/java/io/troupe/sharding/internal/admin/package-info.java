/** The procedures behind {@link io.troupe.sharding.ShardingAdmin}, one class for each. */
@NullMarked
package io.troupe.sharding.internal.admin;

import org.jspecify.annotations.NullMarked;
