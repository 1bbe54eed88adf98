package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.DurableStateContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("soak")
class ThreeNodesStateStoreTest extends DurableStateContract {
  @RegisterExtension final Outages outages = Outages.withProcesses("states");

  @Override
  protected Config config(Path directory) {
    return outages.config(directory);
  }
}
