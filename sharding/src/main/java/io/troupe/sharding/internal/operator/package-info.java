/** Starts the jobs of backups and of the mover, and erases entities and their deliveries. */
@NullMarked
package io.troupe.sharding.internal.operator;

import org.jspecify.annotations.NullMarked;
