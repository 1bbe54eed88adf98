package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.persistence.database.SortedEntries;
import io.troupe.persistence.database.StateDatabase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * The node's database as one machine of a shard sees it. A scan ends with the prefix in which it
 * begins, of the two in {@link ShardKeys#prefixes}, and one of rows uses {@link SparseRanges}.
 * Nothing else may write to the shard meanwhile. Not thread-safe, but any thread may read what is
 * frozen.
 */
public final class ShardStorage implements StateDatabase {
  private final StateDatabase database;
  private final byte[] rows;
  private final byte[] blocks;
  private final SparseRanges sparseRanges;

  /**
   * @param clock in nanoseconds
   */
  public ShardStorage(StateDatabase database, int shard, LongSupplier clock) {
    ShardKeys keys = new ShardKeys(shard);
    this.database = database;
    this.rows = keys.all();
    this.blocks = keys.allBlocks();
    this.sparseRanges = new SparseRanges(database, clock, (key, value) -> false);
  }

  @Override
  public void write(Changes changes) {
    database.write(changes);
    sparseRanges.written(changes);
  }

  /** Takes only the whole range of one of the shard's prefixes. */
  @Override
  public void replace(byte[] from, byte[] to, SortedEntries entries) throws IOException {
    if (!Arrays.equals(from, prefixOf(from)) || !Arrays.equals(to, ShardKeys.afterAllWith(from))) {
      throw new IllegalArgumentException("only all rows or all blocks of a shard can be replaced");
    }
    try {
      database.replace(from, to, entries);
    } finally {
      sparseRanges.forget();
    }
  }

  private byte[] prefixOf(byte[] key) {
    return ShardKeys.hasPrefix(key, blocks) ? blocks : rows;
  }

  @Override
  public Optional<ByteBuffer> get(byte[] key) {
    return database.get(key);
  }

  @Override
  public void scan(byte[] from, Visitor visitor) {
    scan(from, prefixOf(from), visitor);
  }

  @Override
  public void scan(byte[] from, byte[] prefix, Visitor visitor) {
    if (ShardKeys.hasPrefix(from, blocks)) {
      database.scan(from, prefix, visitor);
    } else {
      sparseRanges.scan(from, prefix, visitor);
    }
  }

  @Override
  public void seekEach(byte[] first, Seeker seeker) {
    database.seekEach(first, within(prefixOf(first), seeker));
  }

  private static Seeker within(byte[] prefix, Seeker seeker) {
    return (key, value) ->
        ShardKeys.hasPrefix(key, prefix) ? seeker.visit(key, value) : Optional.empty();
  }

  @Override
  public Frozen freeze() {
    Frozen all = database.freeze();
    return new Frozen() {
      @Override
      public Optional<ByteBuffer> get(byte[] key) {
        return all.get(key);
      }

      @Override
      public void scan(byte[] from, Visitor visitor) {
        byte[] prefix = prefixOf(from);
        all.scan(
            from, (key, value) -> ShardKeys.hasPrefix(key, prefix) && visitor.visit(key, value));
      }

      @Override
      public void seekEach(byte[] first, Seeker seeker) {
        all.seekEach(first, within(prefixOf(first), seeker));
      }

      @Override
      public void close() {
        all.close();
      }
    };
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
  public void hurry(long mark) {
    database.hurry(mark);
  }

  @Override
  public void close() {
    database.close();
  }
}
