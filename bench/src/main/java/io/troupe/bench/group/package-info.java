/**
 * Replicated groups of Troupe and of its rivals under the same load. {@link
 * io.troupe.bench.group.ReplicatedSystem} is the interface that a system must offer, and {@code
 * Systems} lists the systems.
 */
@NullMarked
package io.troupe.bench.group;

import org.jspecify.annotations.NullMarked;
