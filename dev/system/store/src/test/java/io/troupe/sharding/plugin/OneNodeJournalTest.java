package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.JournalContract;
import java.nio.file.Path;

class OneNodeJournalTest extends JournalContract {
  @Override
  protected Config config(Path directory) {
    return OneNode.config(directory);
  }
}
