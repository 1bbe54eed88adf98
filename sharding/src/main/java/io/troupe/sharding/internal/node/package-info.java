/** Starts the sharded store in one ActorSystem, and connects its parts. */
@NullMarked
package io.troupe.sharding.internal.node;

import org.jspecify.annotations.NullMarked;
