/** Every use of Pekko's internal API in this module, one file for each use (internal). */
@NullMarked
package io.troupe.actors.internal.pekko;

import org.jspecify.annotations.NullMarked;
