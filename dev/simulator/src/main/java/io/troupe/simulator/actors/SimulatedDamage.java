package io.troupe.simulator.actors;

import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A model of the damage in one database of {@link SimulatedStates}, as RocksDB shows it. */
final class SimulatedDamage {
  /** The effect of altered bytes, beyond failing the reads of some keys. */
  enum Effect {
    NONE,
    /** Soon after each opening a compaction meets them, and from then on all writes fail. */
    FAILS_WRITES,
    FAILS_OPENING
  }

  /** Stands for all shards. */
  private static final int ALL = -1;

  private static final int WRITES_BEFORE_COMPACTION = 20;

  /** The keys in altered blocks. A scan meets them even after they were deleted or replaced. */
  private final NavigableSet<byte[]> altered = new TreeSet<>(Arrays::compareUnsigned);

  /** Those of them that have no newer value. */
  private final NavigableSet<byte[]> newest = new TreeSet<>(Arrays::compareUnsigned);

  private final Set<Effect> effects = new HashSet<>();
  private final Set<Integer> misread = new HashSet<>();
  private final Set<Integer> hindered = new HashSet<>();
  private final Set<Integer> reported = new HashSet<>();
  private final Runnable onMet;
  private int writes;

  SimulatedDamage(Runnable onMet) {
    this.onMet = onMet;
  }

  /** Returns the shard of a key or a prefix. */
  static int shardOf(byte[] key) {
    return ByteBuffer.wrap(key).getInt() & Integer.MAX_VALUE;
  }

  /** These keys cannot be read until the database is replaced. */
  void alter(Collection<byte[]> keys, Effect effect) {
    if (!keys.isEmpty()) {
      altered.addAll(keys);
      newest.addAll(keys);
      effects.add(effect);
    }
  }

  /** Until {@link #endMisreads}, RocksDB takes read errors in a shard's sound files for damage. */
  void misread(int shard) {
    misread.add(shard);
  }

  void endMisreads() {
    misread.clear();
  }

  boolean isAltered() {
    return !altered.isEmpty();
  }

  boolean isAltered(int shard) {
    return altered.stream().anyMatch(key -> shardOf(key) == shard);
  }

  /** Returns whether the node was told that the files of a shard are altered. */
  boolean wasReported(int shard) {
    return reported.contains(shard);
  }

  /** Returns whether damage has failed an operation of any shard but this one. */
  boolean hasHinderedOtherThan(int shard) {
    return hindered.stream().anyMatch(other -> other != shard);
  }

  void onOpening() {
    writes = 0;
    if (effects.contains(Effect.FAILS_OPENING)) {
      throw met(ALL);
    }
  }

  void onWrite(byte[] key) {
    if (effects.contains(Effect.FAILS_WRITES) && writes > WRITES_BEFORE_COMPACTION) {
      throw met(shardOf(key));
    }
  }

  /** A batch with these keys was written. */
  void written(Collection<byte[]> keys) {
    writes++;
    keys.forEach(newest::remove);
  }

  void onGet(byte[] key) {
    if (newest.contains(key) || misread.contains(shardOf(key))) {
      throw met(shardOf(key));
    }
  }

  /**
   * A scan that began at {@code first} goes from one key to the next, which may be another shard's.
   *
   * @param to null at the end of the database
   */
  void onScan(byte[] first, byte[] from, byte @Nullable [] to) {
    byte[] next = altered.ceiling(from);
    if ((next != null && (to == null || Arrays.compareUnsigned(next, to) <= 0))
        || misread.contains(shardOf(first))) {
      throw met(shardOf(first));
    }
  }

  /** The files of a shard are read beside the open database. */
  void verify(int shard) throws IOException {
    if (misread.contains(shard)) {
      throw new IOException("the simulated disk does not give the bytes");
    } else if (isAltered(shard)) {
      reported.add(shard);
      throw damaged();
    }
  }

  /** All files are read in the background. */
  void verifyAll() {
    if (!altered.isEmpty()) {
      throw damaged();
    }
  }

  private JournalException met(int shard) {
    hindered.add(shard);
    onMet.run();
    return damaged();
  }

  private static JournalException damaged() {
    return new JournalException.Damaged("a simulated table is damaged");
  }

  /** The database has new files. */
  void clear() {
    altered.clear();
    newest.clear();
    effects.clear();
    misread.clear();
    hindered.clear();
    reported.clear();
  }
}
