/**
 * Parts that replicas, the roles of Paxos and the gateway share (internal): bounds on what waits,
 * pauses between restarts, and answers for those whose message reached nobody.
 */
@NullMarked
package io.troupe.actors.internal.common;

import org.jspecify.annotations.NullMarked;
