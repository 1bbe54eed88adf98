/** Reads the store at one moment, and writes and reads its records as JSON Lines. */
@NullMarked
package io.troupe.sharding.internal.migration.export;

import org.jspecify.annotations.NullMarked;
