package io.troupe.sharding.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.contract.OnJournal;
import io.troupe.rig.NodeSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageSuccess;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** More writes in pieces at a time than a shard keeps uploads. */
@Tag("soak")
class ManyLargeWritesTest extends OnJournal {
  private static final int ACTORS = 200;

  @Override
  protected Config config(Path directory) {
    return ConfigFactory.parseString("troupe.sharding.shards = 2")
        .withFallback(NodeSettings.alone(directory));
  }

  @Test
  void large_events_of_hundreds_of_actors_at_once_are_all_stored() {
    String large = "x".repeat(500_000);
    List<AtomicWrite> writes =
        IntStream.range(0, ACTORS)
            .mapToObj(i -> JournalDriver.atomic(id + "-" + i, WRITER, 1, large))
            .toList();

    List<TestKit> probes = new ArrayList<>();
    writes.forEach(write -> probes.add(journal.send(write)));

    for (int i = 0; i < ACTORS; i++) {
      assertThat(journal.answers(probes.get(i), writes.get(i)).of(WriteMessageSuccess.class))
          .hasSize(1);
    }
  }
}
