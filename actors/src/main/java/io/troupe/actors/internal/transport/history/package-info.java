/**
 * Notices old copies of data directories (internal). Each node counts on its disk how far it has
 * come, and its peers remember that. {@code docs/internals/stale-disks.md} has the argument.
 */
@NullMarked
package io.troupe.actors.internal.transport.history;

import org.jspecify.annotations.NullMarked;
