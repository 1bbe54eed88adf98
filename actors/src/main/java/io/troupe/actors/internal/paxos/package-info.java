/**
 * Runs the roles of {@link io.troupe.protocols.paxos} as actors. This package has the code that the
 * roles in {@code synod} and {@code register} share.
 *
 * <p>A role with a memory is event-sourced through Pekko Persistence: {@link
 * io.troupe.actors.internal.paxos.RoleActor} reads the memory back, and what the role says leaves
 * only when the journal has confirmed what it rests on. Messages go through {@link
 * io.troupe.actors.internal.paxos.RoleMail}, whether their receiver lives on this node or on
 * another.
 */
@NullMarked
package io.troupe.actors.internal.paxos;

import org.jspecify.annotations.NullMarked;
