package io.troupe.actors.internal.cycle;

/**
 * Work that waits for a thread: that of a dispatcher, or of the journal. Exactly one of the two
 * actions is taken.
 *
 * @param wake has another thread do the work; returns at once
 * @param runHere does the work on the calling thread, which has nothing else to do; may block
 */
public record Sleeper(Runnable wake, Runnable runHere) {}
