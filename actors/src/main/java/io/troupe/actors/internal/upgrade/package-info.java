/** Reads what earlier releases stored as if today's code had written it. Internal. */
@NullMarked
package io.troupe.actors.internal.upgrade;

import org.jspecify.annotations.NullMarked;
