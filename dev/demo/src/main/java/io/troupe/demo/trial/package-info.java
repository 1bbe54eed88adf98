/**
 * The demo: real nodes on this machine, killed with {@code kill -9} under load. {@link
 * io.troupe.demo.trial.Demo} judges from outside, through HTTP, and trusts nothing that a node says
 * of itself. Tests start their nodes with {@link io.troupe.demo.trial.LocalCluster}, too.
 */
@NullMarked
package io.troupe.demo.trial;

import org.jspecify.annotations.NullMarked;
