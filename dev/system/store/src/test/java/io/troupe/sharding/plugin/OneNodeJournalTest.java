package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.JournalContract;
import io.troupe.rig.NodeSettings;
import java.nio.file.Path;

class OneNodeJournalTest extends JournalContract {
  @Override
  protected Config config(Path directory) {
    return NodeSettings.alone(directory);
  }
}
