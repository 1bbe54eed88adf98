package io.troupe.persistence.contract;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** What Pekko's own LevelDB read journal, which polls, does of the contract. */
@Tag("soak")
class PekkoLeveldbReadJournalTest extends ReadJournalContract {
  @Override
  protected Config config(Path directory) {
    return ConfigFactory.parseString(
        """
        pekko.persistence.journal.plugin = pekko.persistence.journal.leveldb
        pekko.persistence.journal.leveldb { dir = "%s", native = off, fsync = off }
        pekko.persistence.query.journal.leveldb.refresh-interval = 100ms
        """
            .formatted(directory.resolve("stock")));
  }

  /** Pekko's query goes on polling if all events up to its bound are deleted. */
  @Override
  protected boolean completesAfterDeletedEvents() {
    return false;
  }

  @Override
  protected String readJournalId() {
    return "pekko.persistence.query.journal.leveldb";
  }
}
