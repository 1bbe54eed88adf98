/** The same event-sourced application on Troupe and on Cluster Sharding with PostgreSQL. */
@NullMarked
package io.troupe.bench.events;

import org.jspecify.annotations.NullMarked;
