/** The running store, as a copy reads and writes it. */
@NullMarked
package io.troupe.sharding.internal.migration.copy.store;

import org.jspecify.annotations.NullMarked;
