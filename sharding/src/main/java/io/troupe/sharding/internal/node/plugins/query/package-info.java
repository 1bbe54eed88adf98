/** Reads shards for Persistence Query, and wakes live queries. */
@NullMarked
package io.troupe.sharding.internal.node.plugins.query;

import org.jspecify.annotations.NullMarked;
