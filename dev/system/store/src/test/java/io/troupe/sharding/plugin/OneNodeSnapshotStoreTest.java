package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.SnapshotStoreContract;
import java.nio.file.Path;

class OneNodeSnapshotStoreTest extends SnapshotStoreContract {
  @Override
  protected boolean deletesNothingAfterFailedSave() {
    return true;
  }

  @Override
  protected Config config(Path directory) {
    return OneNode.config(directory);
  }
}
