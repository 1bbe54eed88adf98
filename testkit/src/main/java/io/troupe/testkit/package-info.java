/**
 * The tools with which users test what they build on Troupe.
 *
 * <p>For several nodes in the JVM of a test, start at {@link
 * io.troupe.testkit.cluster.TestCluster}. To test a state machine, start at {@link
 * io.troupe.testkit.certifier.StateMachineCertifier}. {@link io.troupe.testkit.linearizability}
 * decides whether what clients saw is linearizable. {@link io.troupe.testkit.multijvm} starts real
 * processes, kills and pauses them, and cuts them off from each other.
 */
@NullMarked
package io.troupe.testkit;

import org.jspecify.annotations.NullMarked;
