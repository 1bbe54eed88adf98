package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.DurableStateContract;
import io.troupe.rig.NodeSettings;
import java.nio.file.Path;

class OneNodeStateStoreTest extends DurableStateContract {
  @Override
  protected Config config(Path directory) {
    return NodeSettings.alone(directory);
  }
}
