/** The snapshots of a replica (internal): writing, reading, sending and receiving them. */
@NullMarked
package io.troupe.actors.internal.group.snapshot;

import org.jspecify.annotations.NullMarked;
