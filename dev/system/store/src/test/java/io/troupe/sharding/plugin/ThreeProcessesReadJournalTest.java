package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.ReadJournalContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("ci")
class ThreeProcessesReadJournalTest extends ReadJournalContract {
  @RegisterExtension final ThreeNodes nodes = ThreeNodes.withProcesses("journal");

  @Override
  protected Config config(Path directory) {
    return nodes.config(directory);
  }

  @Override
  protected String readJournalId() {
    return ReplicatedReadJournal.IDENTIFIER;
  }
}
