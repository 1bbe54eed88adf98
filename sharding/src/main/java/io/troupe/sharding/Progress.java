package io.troupe.sharding;

/**
 * The state of a long operation. Its consumer gets one report at a time, in order, and never on a
 * thread that consensus needs. The operation waits for the consumer, which should return quickly.
 * If the consumer throws, the operation goes on, and logs the first such failure.
 *
 * @param step the current step, in a few words that name the unit, such as {@code "loading
 *     records"}
 * @param done units of this step that are done
 * @param total units of this step in all; 0 if that is unknown
 */
public record Progress(String step, long done, long total) {}
