package io.troupe.sharding.internal.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.restore.Batch;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class BatchesTest {
  private static final int SHARDS = 13;
  private static final int RECORDS_OF_SHARD = 20;

  /** Shards that count their records, and give no answer until they have caught up. */
  private static final class SlowShards implements Destination {
    private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    private final long[] records = new long[SHARDS];
    private long bytes;

    @Override
    public int shards() {
      return SHARDS;
    }

    @Override
    public int shardOf(String persistenceId) {
      return Integer.parseInt(persistenceId) % SHARDS;
    }

    @Override
    public int maxCommandBytes() {
      return 16 << 20;
    }

    @Override
    public CompletionStage<LoadStatus> status(int shard) {
      return caughtUp.thenApply(now -> LoadStatus.newBuilder().setRecords(records[shard]).build());
    }

    @Override
    public CompletionStage<LoadStatus> load(int shard, Load step) {
      throw new AssertionError("batches go to their receiver");
    }

    @Override
    public Replicas replicas() {
      throw new AssertionError("batches go to their receiver");
    }

    private CompletionStage<Long> send(int shard, Batch batch) {
      assertThat(batch.getAfter()).isEqualTo(records[shard]);
      records[shard] += batch.getRecordsCount();
      bytes += batch.getSerializedSize();
      return status(shard).thenApply(LoadStatus::getRecords);
    }
  }

  @Test
  void many_slow_shards_get_four_megabytes_at_a_time_and_in_the_end_all_records() throws Exception {
    SlowShards shards = new SlowShards();
    Batches batches = new Batches(shards, shards::send, Collections.nCopies(SHARDS, 0L));
    for (int id = 0; id < SHARDS * RECORDS_OF_SHARD; id++) {
      History.Builder history =
          History.newBuilder()
              .setPersistenceId(String.valueOf(id / RECORDS_OF_SHARD))
              .setWriter("a".repeat(100_000));
      batches.accept(
          BackupRecord.newBuilder().setHistory(history).build(), /* isOfFullBackup= */ true);
    }
    assertThat(shards.bytes).isBetween(4_000_000L, 5_200_000L);

    shards.caughtUp.complete(null);
    batches.finish();
    assertThat(shards.records).containsOnly(RECORDS_OF_SHARD);
  }
}
