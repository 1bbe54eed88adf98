/** Finds out which persistence ids and tags other plugins of Pekko Persistence have. */
@NullMarked
package io.troupe.sharding.internal.migration.source;

import org.jspecify.annotations.NullMarked;
