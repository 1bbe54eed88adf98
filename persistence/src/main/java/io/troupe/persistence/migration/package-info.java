/**
 * Converts the journal of an application that used Pekko's own LevelDB plugin. Start with {@link
 * io.troupe.persistence.migration.Migration}.
 */
@NullMarked
package io.troupe.persistence.migration;

import org.jspecify.annotations.NullMarked;
