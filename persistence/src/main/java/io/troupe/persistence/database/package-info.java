/**
 * LevelDB, used with care: its two engines, and what it takes to trust its files.
 *
 * <p>LevelDB hides damage. So {@link io.troupe.persistence.database.FoundDatabase} inspects all
 * files before LevelDB may touch them, and every value carries a checksum over its key and content
 * ({@link io.troupe.persistence.database.CheckedValue}). The log format of LevelDB is read and
 * written here, too, since the journal's own log has it. What that log has and LevelDB does not is
 * found by {@link io.troupe.persistence.database.RecentEntries}.
 *
 * <p>The journal uses all that. Other modules use {@link
 * io.troupe.persistence.database.StateDatabase}, which the package {@code state} implements.
 * Nothing here knows of events.
 */
@InternalApi
@NullMarked
package io.troupe.persistence.database;

import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.NullMarked;
