/**
 * The start of a node: it finds or founds its store, and joins or forms its Pekko Cluster. {@code
 * Bootstrap} is the state machine, and {@code BootstrapActor} drives it.
 */
@NullMarked
package io.troupe.sharding.internal.cluster.bootstrap;

import org.jspecify.annotations.NullMarked;
