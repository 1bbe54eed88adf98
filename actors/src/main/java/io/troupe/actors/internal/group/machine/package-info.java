/** The actor that runs a replica's state machine (internal). */
@NullMarked
package io.troupe.actors.internal.group.machine;

import org.jspecify.annotations.NullMarked;
