/** Reads what earlier releases stored as if today's code had written it. Internal. */
@NullMarked
package io.troupe.actors.upgrade;

import org.jspecify.annotations.NullMarked;
