package io.troupe.sharding.plugin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.contract.JournalDriver.Replayed;
import io.troupe.rig.NodeSettings;
import io.troupe.sharding.RandomText;
import io.troupe.sharding.StateTables;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.JournalProtocol.RecoverySuccess;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageSuccess;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node whose write buffer is so small that it answers from its tables. */
class StateTablesTest {
  private static final String WRITER = "writer";
  private static final int EVENT_BYTES = 4_000;
  private static final int ENTITIES = 10;

  @TempDir Path directory;

  private JournalDriver start(int shards, String settings) {
    return new JournalDriver(
        ConfigFactory.parseString(
                """
                troupe.sharding { shards = %d, state.write-buffer-size = 256 KiB }
                %s
                """
                    .formatted(shards, settings))
            .withFallback(NodeSettings.alone(directory)));
  }

  private static void write(JournalDriver journal, String id, long from, int events) {
    AtomicWrite[] writes =
        LongStream.range(from, from + events)
            .mapToObj(
                number -> JournalDriver.atomic(id, WRITER, number, RandomText.of(EVENT_BYTES)))
            .toArray(AtomicWrite[]::new);
    assertThat(journal.write(writes).of(WriteMessageSuccess.class)).hasSize(events);
  }

  /** Asks by a query, since a recovery would write to the shard. */
  private static long lastEvent(JournalDriver journal, String id, long from) {
    return PersistenceQuery.get(journal.system())
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
        .currentEventsByPersistenceId(id, from, Long.MAX_VALUE)
        .runFold(0L, (last, event) -> event.sequenceNr(), journal.system())
        .toCompletableFuture()
        .join();
  }

  @Test
  @Tag("soak")
  void after_each_burst_every_entity_has_the_events_that_were_acknowledged() {
    long seed = Long.getLong("seed", 1);
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    long[] acknowledged = new long[ENTITIES];
    try (JournalDriver journal = start(31, "")) {
      for (int burst = 0; burst < 1_000; burst++) {
        int writer = random.nextInt(ENTITIES);
        int events = random.nextInt(20, 81);
        write(journal, "entity-" + writer, acknowledged[writer] + 1, events);
        acknowledged[writer] += events;

        for (int entity = 0; entity < ENTITIES; entity++) {
          assertThat(lastEvent(journal, "entity-" + entity, acknowledged[entity]))
              .as("events of entity %d after burst %d, seed %d", entity, burst, seed)
              .isEqualTo(acknowledged[entity]);
        }
      }
    }
  }

  @Test
  void an_entity_whose_keys_are_damaged_does_not_recover_without_its_events() throws IOException {
    String id = "account-of-anna";
    try (JournalDriver journal = start(3, "troupe.sharding.hold-timeout = 5s")) {
      write(journal, id, 1, 3);
      long others = 0;
      while (damage("of-anna") == 0) {
        assertThat(others)
            .as("events that were written before a table had the id")
            .isLessThan(5_000);
        write(journal, id.replace("anna", "ben") + others, 1, 80);
        others += 80;
      }

      Replayed replayed = journal.replay(id);

      if (replayed.end() instanceof RecoverySuccess) {
        assertThat(replayed.numbers()).containsExactly(1L, 2L, 3L);
      } else {
        assertThat(replayed.failure()).isNotNull();
      }
    }
  }

  /** Flips a bit wherever a finished table has the text; returns how often that is. */
  private int damage(String text) throws IOException {

    int flips = 0;
    for (Path table : StateTables.finishedIn(directory.resolve("node-1/shards"))) {
      String content = Files.readString(table, ISO_8859_1);
      try (FileChannel file = FileChannel.open(table, StandardOpenOption.WRITE)) {
        for (int at = content.indexOf(text); at >= 0; at = content.indexOf(text, at + 1)) {
          file.write(ByteBuffer.wrap(new byte[] {(byte) (text.charAt(0) ^ 1)}), at);
          flips++;
        }
      }
    }
    return flips;
  }
}
