package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.ReadJournalContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("full")
class ThreeProcessesReadJournalTest extends ReadJournalContract {
  @RegisterExtension final Outages outages = Outages.withProcesses("journal");

  @Override
  protected Config config(Path directory) {
    return outages.config(directory);
  }

  @Override
  protected String readJournalId() {
    return ReplicatedReadJournal.IDENTIFIER;
  }
}
