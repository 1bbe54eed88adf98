/** A failover, a rolling restart and the cost of one event, on entities that only count. */
@NullMarked
package io.troupe.bench.entity;

import org.jspecify.annotations.NullMarked;
