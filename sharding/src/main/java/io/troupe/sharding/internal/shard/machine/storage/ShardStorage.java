package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.persistence.database.SortedEntries;
import io.troupe.persistence.database.StateDatabase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The node's database as one machine of a shard sees it: with {@link LargeValues} in their places,
 * and with scans that use {@link SparseRanges} and end with the shard. Nothing else may write to
 * the shard meanwhile. Not thread-safe, but any thread may read what is frozen.
 */
public final class ShardStorage implements StateDatabase {
  private final StateDatabase database;
  private final byte[] shardPrefix;
  private final byte[] behindShard;
  private final LargeValues largeValues;
  private final SparseRanges sparseRanges;

  /**
   * @param setsLargeValuesApart is asked for each large value that is written
   * @param clock in nanoseconds
   */
  public ShardStorage(
      StateDatabase database, int shard, BooleanSupplier setsLargeValuesApart, LongSupplier clock) {
    ShardKeys keys = new ShardKeys(shard);
    this.database = database;
    this.shardPrefix = keys.all();
    this.behindShard = new ShardKeys(shard + 1).all();
    this.largeValues = new LargeValues(keys, database, setsLargeValuesApart);
    this.sparseRanges = new SparseRanges(database, clock, (key, value) -> false);
  }

  @Override
  public void write(Changes changes) {
    sparseRanges.written(largeValues.write(changes));
  }

  /** Takes only the range of the whole shard. */
  @Override
  public void replace(byte[] from, byte[] to, SortedEntries entries) throws IOException {
    if (!Arrays.equals(from, shardPrefix) || !Arrays.equals(to, behindShard)) {
      throw new IllegalArgumentException("only a whole shard can be replaced");
    }
    try {
      largeValues.replaceAll(behindShard, entries);
    } finally {
      sparseRanges.forget();
    }
  }

  @Override
  public Optional<ByteBuffer> get(byte[] key) {
    return database.get(key).map(stored -> largeValues.resolve(key, stored));
  }

  @Override
  public void getAll(List<byte[]> keys, Visitor visitor) {
    database.getAll(keys, (key, stored) -> visitor.visit(key, largeValues.resolve(key, stored)));
  }

  @Override
  public void scan(byte[] from, Visitor visitor) {
    scan(from, shardPrefix, visitor);
  }

  @Override
  public void scan(byte[] from, byte[] prefix, Visitor visitor) {
    sparseRanges.scan(
        from,
        prefix,
        (key, stored) ->
            largeValues.isOrdinary(key) && visitor.visit(key, largeValues.resolve(key, stored)));
  }

  @Override
  public Frozen freeze() {
    return largeValues.resolving(database.freeze());
  }

  @Override
  public Duration writePause() {
    return database.writePause();
  }

  @Override
  public void compact(byte[] from, byte[] to) {
    database.compact(from, to);
  }

  @Override
  public long approximateBytes(byte[] from, byte[] to) {
    return database.approximateBytes(from, to);
  }

  @Override
  public long compactionDebtBytes() {
    return database.compactionDebtBytes();
  }

  @Override
  public boolean isWaitingForRoom() {
    return database.isWaitingForRoom();
  }

  @Override
  public CompletionStage<Void> scrub(List<byte[]> prefixes) {
    return database.scrub(prefixes);
  }

  @Override
  public long verifyNext() throws IOException {
    return database.verifyNext();
  }

  @Override
  public long mark() throws IOException {
    return database.mark();
  }

  @Override
  public boolean isDurable(long mark) throws IOException {
    return database.isDurable(mark);
  }

  @Override
  public void close() {
    database.close();
  }
}
