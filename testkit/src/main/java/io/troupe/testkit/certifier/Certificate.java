package io.troupe.testkit.certifier;

/**
 * The result of a certification that found nothing wrong.
 *
 * @param seed of the first log
 * @param commands in all logs together
 * @param queries how many were asked, each of several instances
 * @param restores of snapshots, after each of which the rest of the log was applied
 * @param fingerprint 16 hexadecimal digits over all replies, answers and final snapshots. Compare
 *     it with a constant in your test: the test then also finds behaviour that differs between JVMs
 *     (the order of {@code Set.of} and {@code Map.of}), and changes of behaviour, which would make
 *     replicas differ during an upgrade
 */
public record Certificate(
    long seed, int logs, int commands, int queries, int restores, String fingerprint) {}
