package io.troupe.sharding.internal.shard.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardMemoryTest {
  private final ShardMemory memory = new ShardMemory(1_000, 16 << 20);

  private ShardMachine start(StateDatabase database, int shard) {
    return new ShardMachine(
        database,
        shard,
        1_021,
        Durability.atOpening(database, shard),
        memory,
        new ReplicaLink(new LargeItems(1 << 20), new OffsetClock(() -> 0), () -> 0));
  }

  @Test
  void the_cache_is_divided_among_the_shards_that_a_node_holds(@TempDir Path directory)
      throws IOException {
    try (StateDatabase database = StateDirectory.open(directory, StateOptions.ofBuffer(1 << 20))) {
      start(database, 1);
      start(database, 2);
      ShardMachine restarted = start(database, 2);
      assertThat(memory.cacheBytes()).isEqualTo(8 << 20);

      restarted.destroy();
      assertThat(memory.cacheBytes()).isEqualTo(16 << 20);
    }
  }
}
