package io.troupe.simulator.group;

import io.troupe.simulator.Coverage;

/**
 * A run that found nothing wrong.
 *
 * @param steps how many actions ran
 * @param virtualNanos how much time passed in the simulated world
 * @param fingerprint of the run's trace: equal runs have equal ones
 * @param coverage how often each thing happened
 * @param longestSilenceNanos the longest time without a success while clients were busy, the first
 *     election included
 */
public record SimulationResult(
    long steps, long virtualNanos, long fingerprint, Coverage coverage, long longestSilenceNanos) {}
