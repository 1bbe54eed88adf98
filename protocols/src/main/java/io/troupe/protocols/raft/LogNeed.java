package io.troupe.protocols.raft;

/**
 * Says that a member needs the log behind an index, at which a frame ends.
 *
 * @param isBeingFilled whether it takes entries or a snapshot from this replica now. Otherwise it
 *     is absent, or another replica leads
 */
record LogNeed(long index, boolean isBeingFilled) {}
