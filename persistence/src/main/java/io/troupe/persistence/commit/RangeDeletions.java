package io.troupe.persistence.commit;

import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.LogPart;
import io.troupe.persistence.database.Puts;

/**
 * Tells the {@link Mover} of entries that each delete a range of earlier ones. Only who has written
 * the keys knows which these are.
 */
public interface RangeDeletions {
  /** Leaves all that is deleted to whoever opens the journal next. */
  RangeDeletions IGNORED =
      new RangeDeletions() {
        @Override
        public LogPart.Filter survivors(Database database) {
          return LogPart.Filter.ALL;
        }

        @Override
        public void moved(Puts entries) {}
      };

  /** Returns a filter for one file, which leaves out what later entries of the log have deleted. */
  LogPart.Filter survivors(Database database);

  /** LevelDB has got these entries, and all before them that have survived. Must not wait. */
  void moved(Puts entries);
}
