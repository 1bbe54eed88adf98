/**
 * The proposer, acceptor and learner of one decision, and the handle through which users call them.
 */
@NullMarked
package io.troupe.actors.internal.paxos.synod;

import org.jspecify.annotations.NullMarked;
