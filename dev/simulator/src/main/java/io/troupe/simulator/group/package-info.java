/**
 * A simulated group of nodes, for any protocol: nodes that crash, pause and lose their disks, the
 * network between them, and the course of a run.
 *
 * <p>A protocol adds a {@link io.troupe.simulator.group.Life}, which carries out what its pure
 * roles put out, a subclass of {@link io.troupe.simulator.group.SimulatedNode}, which starts lives,
 * and checks that watch from outside. {@link io.troupe.simulator.group.SimulatedRun} does the rest.
 */
@NullMarked
package io.troupe.simulator.group;

import org.jspecify.annotations.NullMarked;
