package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.SnapshotStoreContract;
import io.troupe.rig.NodeSettings;
import java.nio.file.Path;

class OneNodeSnapshotStoreTest extends SnapshotStoreContract {
  @Override
  protected boolean deletesNothingAfterFailedSave() {
    return true;
  }

  @Override
  protected Config config(Path directory) {
    return NodeSettings.alone(directory);
  }
}
