/** The Raft log of a replica (internal): writing it to the journal, and bounding its size. */
@NullMarked
package io.troupe.actors.internal.group.log;

import org.jspecify.annotations.NullMarked;
