package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.contract.JournalContract;
import io.troupe.rig.NodeSettings;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/**
 * The store with the journal of all machines but x86-64, with so small a buffer that tables matter.
 */
@Tag("ci")
class JavaEngineJournalTest extends JournalContract {
  @Override
  protected Config config(Path directory) {
    return ConfigFactory.parseString(
            """
            troupe.persistence.leveldb.journal.native = off
            troupe.sharding.state.write-buffer-size = 256 KiB
            """)
        .withFallback(NodeSettings.alone(directory));
  }
}
