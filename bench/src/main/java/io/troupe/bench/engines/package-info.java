/** The state machines of shards on each storage engine, without a node around them. */
@NullMarked
package io.troupe.bench.engines;

import org.jspecify.annotations.NullMarked;
