/** Imports what only an exported file has: keys, sends, timers and the offsets of projections. */
@NullMarked
package io.troupe.sharding.internal.migration.copy.file;

import org.jspecify.annotations.NullMarked;
