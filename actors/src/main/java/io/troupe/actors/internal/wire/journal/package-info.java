/** Encodes and decodes the events that replicas and the roles of Paxos store in the journal. */
@NullMarked
package io.troupe.actors.internal.wire.journal;

import org.jspecify.annotations.NullMarked;
