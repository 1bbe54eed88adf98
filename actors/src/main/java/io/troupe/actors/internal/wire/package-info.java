/**
 * The messages between nodes. The packages below turn them into bytes: {@code gateway} for the
 * network, {@code journal} for the events that are stored, and {@code format} for what both share.
 *
 * <p>No class here or below knows roles, peers or state. Bytes that are not in the format cause a
 * {@link io.troupe.actors.internal.wire.format.WireFormatException} and nothing else. The bytes of
 * frames, snapshots and commands pass through unread. They are copied once when they are encoded,
 * and once when they are decoded, or twice from a buffer outside the heap.
 *
 * <p>Start with {@link io.troupe.actors.internal.wire.Envelope} for the messages, and {@code
 * src/main/proto} for the bytes. The package {@code proto} is generated from those files.
 */
@NullMarked
package io.troupe.actors.internal.wire;

import org.jspecify.annotations.NullMarked;
