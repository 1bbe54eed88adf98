package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.JournalContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("soak")
class ThreeNodesJournalTest extends JournalContract {
  @RegisterExtension final ThreeNodes nodes = ThreeNodes.withProcesses("journal");

  @Override
  protected Config config(Path directory) {
    return nodes.config(directory);
  }
}
