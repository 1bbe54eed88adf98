package io.troupe.sharding.internal.backup.restore;

import io.troupe.actors.spi.Feature;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.concurrent.CompletionStage;
import troupe.shaded.protobuf.ByteString;

/** The shards of a running cluster, as the destination of a restore. */
public record ClusterShards(Shards known, Replicas replicas, RingClient ring, int maxCommandBytes)
    implements Destination {
  /** A piece takes about 10 MiB while it is parsed, and several times as much with tiny records. */
  private static final long HEAP_PER_PIECE = 256 << 20;

  private static final int MAX_PIECES_AHEAD = 4;

  @Override
  public int piecesAhead() {
    return (int) Math.min(MAX_PIECES_AHEAD, heap().bytes() / HEAP_PER_PIECE);
  }

  @Override
  public CompletionStage<Boolean> restoreAuditKey(ByteString key) {
    return ring.restoreAuditKey(key);
  }

  @Override
  public boolean supports(Feature feature) {
    return known.all().getFirst().supports(feature);
  }

  @Override
  public int shards() {
    return known.all().size();
  }

  @Override
  public int shardOf(String persistenceId) {
    return known.numberOf(persistenceId);
  }

  @Override
  public CompletionStage<LoadStatus> status(int shard) {
    return known.all().get(shard).loadStatus();
  }

  @Override
  public CompletionStage<LoadStatus> load(int shard, Load step) {
    return known.all().get(shard).load(step);
  }
}
