package io.troupe.sharding.internal.shard.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.StateOptions;
import org.junit.jupiter.api.Test;

class EngineAdviceTest {
  private static final long ADVISED = EngineAdvice.ADVISED_FROM_GIB << 30;

  @Test
  void only_a_large_state_on_leveldb_is_advised_to_change_its_engine() {
    assertThat(EngineAdvice.of(StateOptions.LEVELDB, ADVISED - 1)).isEmpty();
    assertThat(EngineAdvice.of(StateOptions.ROCKSDB, 100 * ADVISED)).isEmpty();
    assertThat(EngineAdvice.of(StateOptions.LEVELDB, ADVISED))
        .get()
        .satisfies(it -> assertThat(it.code()).isEqualTo("engine-outgrown"))
        .satisfies(it -> assertThat(it.line()).contains("10 GiB", "state.engine = rocksdb"));
  }
}
