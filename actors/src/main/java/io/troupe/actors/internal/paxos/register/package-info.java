/**
 * The proposer and acceptor of replicated registers, and the handle through which users call them.
 */
@NullMarked
package io.troupe.actors.internal.paxos.register;

import org.jspecify.annotations.NullMarked;
