package io.troupe.actors.internal.wire;

/**
 * Stands for a {@link Hello} in a wire format that this version of Troupe does not read. It is
 * never sent.
 *
 * @param address of the sender
 * @param format the sender's
 * @param ownFormat the one that this node writes
 */
public record OtherVersion(String address, int format, int ownFormat) {}
