/**
 * The rows that a shard stores with an entity's write: the <em>receipt</em> of its command, and the
 * <em>sends</em> and <em>timers</em> that follow from it. A <em>delivery</em> is a send or a timer
 * that waits, and a <em>pair</em> is a sender with one of its receivers.
 *
 * <p>Whatever is kept in memory here only saves reads: no answer depends on it. Nothing is
 * thread-safe.
 */
@NullMarked
package io.troupe.sharding.internal.shard.machine.rows;

import org.jspecify.annotations.NullMarked;
