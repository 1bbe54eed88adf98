package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.SnapshotStoreContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("soak")
class ThreeNodesSnapshotStoreTest extends SnapshotStoreContract {
  @RegisterExtension final Outages outages = Outages.withProcesses("snapshots");

  @Override
  protected boolean deletesNothingAfterFailedSave() {
    return true;
  }

  @Override
  protected Config config(Path directory) {
    return outages.config(directory);
  }
}
