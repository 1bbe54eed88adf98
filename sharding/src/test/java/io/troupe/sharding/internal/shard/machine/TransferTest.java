package io.troupe.sharding.internal.shard.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.FrozenState;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransferTest {
  private static final int SHARDS = 31;
  private static final int VALUES = 1_200;
  private static final int VALUE_BYTES = 1_000;

  @TempDir Path directory;

  private final Map<File, Long> tablesSeen = new HashMap<>();

  /** The sizes are a sixteenth of those of a node with 0.6 GB. */
  @Test
  @Tag("ci")
  void an_empty_rocksdb_rewrites_few_of_the_tables_that_it_has_ingested() throws IOException {
    try (StateDatabase source = open("source");
        StateDatabase target = open("target");
        FrozenState shard = filled(source)) {
      for (int number = 0; number < SHARDS; number++) {
        new Transfer(new ShardKeys(number * 7 % SHARDS), target).restore(shard.newStream());
        noteTables();
        for (long began = System.nanoTime(); target.compactionDebtBytes() > 0; Thread.yield()) {
          assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(1));
        }
        noteTables();
      }
    }

    double written = tablesSeen.values().stream().mapToLong(Long::longValue).sum();
    assertThat(written / (SHARDS * VALUES * VALUE_BYTES)).isBetween(1.0, 1.2);
  }

  private StateDatabase open(String name) throws IOException {
    return StateDirectory.open(directory.resolve(name), StateOptions.ofBuffer(2 << 20));
  }

  private static FrozenState filled(StateDatabase database) {
    ShardKeys keys = new ShardKeys(0);
    Random random = new Random(1);
    Changes changes = new Changes().put(keys.applied(), new byte[Long.BYTES]);
    for (int number = 0; number < VALUES; number++) {
      byte[] value = new byte[VALUE_BYTES];
      random.nextBytes(value);
      byte kind = (byte) (number == 0 ? 'A' : 'q');
      changes.put(ByteBuffer.allocate(9).put(keys.all()).put(kind).putInt(number).array(), value);
    }
    database.write(changes);
    return new Transfer(keys, database).freeze(ShardStream::new);
  }

  private void noteTables() {
    for (File file : Objects.requireNonNull(directory.resolve("target/db").toFile().listFiles())) {
      if (file.getName().endsWith(".sst")) {
        tablesSeen.merge(file, file.length(), Math::max);
      }
    }
  }
}
