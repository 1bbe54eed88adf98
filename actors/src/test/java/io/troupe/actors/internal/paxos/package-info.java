/** Tests of the roles of Paxos as actors. */
@NullMarked
package io.troupe.actors.internal.paxos;

import org.jspecify.annotations.NullMarked;
