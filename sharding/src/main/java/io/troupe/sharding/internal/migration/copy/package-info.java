/** Copies records: from an exported file into the store, and from the store into other plugins. */
@NullMarked
package io.troupe.sharding.internal.migration.copy;

import org.jspecify.annotations.NullMarked;
