package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.JournalContract;
import io.troupe.rig.NodeSettings;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("ci")
class OneNodeJournalTest extends JournalContract {
  @Override
  protected Config config(Path directory) {
    return NodeSettings.alone(directory);
  }
}
