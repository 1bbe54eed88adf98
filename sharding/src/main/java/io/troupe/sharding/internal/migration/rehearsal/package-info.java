/** Recovers entities from another store and from this one, and compares their states. */
@NullMarked
package io.troupe.sharding.internal.migration.rehearsal;

import org.jspecify.annotations.NullMarked;
