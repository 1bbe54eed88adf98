/**
 * Checks each grant, deadline and "done" when it is given, against what is true on all nodes (G1 to
 * G12). So a wrong value shows also in a run in which it hurts no client.
 *
 * <p>These classes only watch. They plan no step and draw no random number, so a seed has the same
 * run with and without them.
 */
@NullMarked
package io.troupe.simulator.actors.evidence;

import org.jspecify.annotations.NullMarked;
