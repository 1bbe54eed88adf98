/**
 * A cluster in the JVM of a test, whose nodes can be stopped, killed, started again and cut off.
 * Start at {@link io.troupe.testkit.cluster.TestCluster}.
 */
@NullMarked
package io.troupe.testkit.cluster;

import org.jspecify.annotations.NullMarked;
