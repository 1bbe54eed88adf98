package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.ReadJournalContract;
import java.nio.file.Path;

class OneNodeReadJournalTest extends ReadJournalContract {
  @Override
  protected Config config(Path directory) {
    return OneNode.config(directory);
  }

  @Override
  protected String readJournalId() {
    return ReplicatedReadJournal.IDENTIFIER;
  }
}
