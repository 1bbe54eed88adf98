package io.troupe.sharding;

/**
 * The state of a long operation. It is reported on an internal thread, which must not be blocked.
 *
 * @param step the current step, in a few words that name the unit, such as {@code "loading
 *     records"}
 * @param done units of this step that are done
 * @param total units of this step in all; 0 if that is unknown
 */
public record Progress(String step, long done, long total) {}
