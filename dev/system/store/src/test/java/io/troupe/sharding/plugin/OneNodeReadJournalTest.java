package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.ReadJournalContract;
import io.troupe.rig.NodeSettings;
import java.nio.file.Path;

class OneNodeReadJournalTest extends ReadJournalContract {
  @Override
  protected Config config(Path directory) {
    return NodeSettings.alone(directory);
  }

  @Override
  protected String readJournalId() {
    return ReplicatedReadJournal.IDENTIFIER;
  }
}
