package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.SimulatedDamage.shardOf;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.SortedEntries;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Visitor;
import io.troupe.simulator.Loss;
import io.troupe.simulator.VirtualTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A model of what a {@link StateDatabase} has on a disk. Changes become durable together, some time
 * after there are enough of them, or a replica has waited for them; a crash takes away some of the
 * others, the last ones first.
 */
final class SimulatedStates {
  private static final long SLOWEST_NANOS = Duration.ofMillis(500).toNanos();
  private static final long WAIT_FOR_MORE_NANOS = Duration.ofSeconds(5).toNanos();
  private static final int LARGEST_BUFFER_BYTES = 20_000;

  private final VirtualTime time;
  private final RandomGenerator random;
  private final NavigableMap<byte[], byte[]> durable = newMap();
  private NavigableMap<byte[], byte[]> current = newMap();

  /** The changes that are not durable, oldest first. */
  private final ArrayDeque<Changes> young = new ArrayDeque<>();

  private long youngBytes;
  private long written;
  private long hurriedMark;
  private long awaitedMark;
  private long awaitedFromNanos;
  private boolean isFlushing;
  private int life;
  private boolean failsWrites;
  private boolean failsReads;

  private Consumer<StoreCase> onCase = what -> {};
  private IntConsumer onLoss = shard -> {};
  private final SimulatedDamage damage =
      new SimulatedDamage(() -> onCase.accept(StoreCase.DAMAGE_MET));

  SimulatedStates(VirtualTime time, RandomGenerator random) {
    this.time = time;
    this.random = random;
  }

  private static NavigableMap<byte[], byte[]> newMap() {
    return new TreeMap<>(Arrays::compareUnsigned);
  }

  /** Returns all entries as they are now: a read-only view. */
  NavigableMap<byte[], byte[]> entries() {
    return Collections.unmodifiableNavigableMap(current);
  }

  private void write(Changes changes) {
    List<byte[]> keys = new ArrayList<>();
    changes.forEach((key, value) -> {
      damage.onWrite(key);
      keys.add(key);
      if (value.isEmpty() && Arrays.equals(key, appliedKey(shardOf(key)))) {
        onLoss.accept(shardOf(key));
      }
    });
    damage.written(keys);
    apply(changes, current);
    young.addLast(changes);
    youngBytes += changes.bytes();
    written++;
    if (!isFlushing && youngBytes > LARGEST_BUFFER_BYTES / 4) {
      flush();
    }
  }

  private static void apply(Changes changes, NavigableMap<byte[], byte[]> entries) {
    changes.forEach((key, value) ->
        value.ifPresentOrElse(bytes -> entries.put(key, bytes), () -> entries.remove(key)));
  }

  private boolean isDurable(long mark) {
    return written - young.size() >= mark;
  }

  /** As RocksDB does, makes few changes durable for a replica that keeps asking for them. */
  private void await(long mark) {
    if (!isFlushing && !isDurable(hurriedMark)) {
      flush();
    } else if (isDurable(awaitedMark)) {
      awaitedMark = mark;
      awaitedFromNanos = time.nowNanos();
    } else if (!isFlushing && time.nowNanos() - awaitedFromNanos >= WAIT_FOR_MORE_NANOS) {
      flush();
    }
  }

  private void flush() {
    isFlushing = true;
    int count = young.size();
    int begunIn = life;
    time.after(
        random.nextLong(SLOWEST_NANOS),
        () -> {
          if (life == begunIn) {
            makeDurable(count);
            isFlushing = false;
          }
        });
  }

  private void makeDurable(int count) {
    for (int left = count; left > 0; left--) {
      Changes oldest = young.removeFirst();
      youngBytes -= oldest.bytes();
      apply(oldest, durable);
    }
  }

  private static ByteBuffer readOnly(byte[] value) {
    return ByteBuffer.wrap(value).asReadOnlyBuffer();
  }

  /** The visitor may change entries that it has seen. */
  private void scan(NavigableMap<byte[], byte[]> entries, byte[] from, Visitor visitor) {
    Map.Entry<byte[], byte[]> next = entries.ceilingEntry(from);
    byte[] last = from;
    while (next != null) {
      requireReads();
      damage.onScan(from, last, next.getKey());
      if (!visitor.visit(next.getKey(), readOnly(next.getValue()))) {
        return;
      }
      last = next.getKey();
      next = entries.higherEntry(last);
    }
    damage.onScan(from, last, null);
  }

  /** Returns the database for one process. What that writes after its end is lost. */
  StateDatabase open() {
    return new Opened();
  }

  /** Returns the database after its process has closed it. Some of the young changes are lost. */
  StateDatabase openAgain() throws IOException {
    if (failsWrites) {
      throw new IOException("the simulated disk fails");
    }
    onCase.accept(StoreCase.STATE_DATABASE_OPENED_AGAIN);
    crash(Loss.SUFFIX);
    return new Opened();
  }

  /**
   * The disk fails until it is mended.
   *
   * @param counter is told what comes of it
   */
  void fail(boolean alsoReads, Consumer<StoreCase> counter) {
    failsWrites = true;
    failsReads = alsoReads;
    onCase = counter;
  }

  void mend() {
    failsWrites = false;
    failsReads = false;
  }

  private JournalException failure() {
    onCase.accept(StoreCase.STATE_DATABASE_FAILED);
    return new JournalException.Unavailable("the simulated disk fails");
  }

  /** Tells {@code counter} what comes of damage. */
  void countWith(Consumer<StoreCase> counter) {
    onCase = counter;
  }

  /** Tells {@code watcher} the shard whose state is about to be deleted, or left out. */
  void watchLosses(IntConsumer watcher) {
    onLoss = watcher;
  }

  /**
   * About one in so many durable keys of some shards, and at least one, cannot be read any more.
   */
  void alter(IntPredicate shards, int oneKeyIn, SimulatedDamage.Effect effect) {
    List<byte[]> keys = durable.keySet().stream().filter(key -> shards.test(shardOf(key))).toList();
    int count = (keys.size() + oneKeyIn - 1) / oneKeyIn;
    damage.alter(
        Stream.generate(() -> keys.get(random.nextInt(keys.size()))).limit(count).toList(), effect);
  }

  SimulatedDamage damage() {
    return damage;
  }

  /** Returns the index up to which a shard's log was applied; 0 if there is no state. */
  long appliedIndex(int shard) {
    return indexIn(current.get(appliedKey(shard)));
  }

  long durableIndex(int shard) {
    return indexIn(durable.get(appliedKey(shard)));
  }

  private static long indexIn(byte @Nullable [] stored) {
    return stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
  }

  private static byte[] appliedKey(int shard) {
    return ByteBuffer.allocate(Integer.BYTES + 1).putInt(shard).put((byte) 'a').array();
  }

  /** See {@code StateDirectory.verify}. */
  void verify(byte[] prefix) throws IOException {
    if (failsReads) {
      throw new IOException("the simulated disk fails");
    }
    damage.verify(shardOf(prefix));
  }

  /** A database with the entries under these prefixes takes the place of this one. */
  void rebuild(List<byte[]> prefixes) throws IOException {
    if (failsWrites) {
      throw new IOException("the simulated disk fails");
    }
    for (byte[] prefix : prefixes) {
      verify(prefix);
    }
    onCase.accept(StoreCase.DAMAGED_DATABASE_REPLACED);
    List<Integer> kept = prefixes.stream().map(SimulatedDamage::shardOf).toList();
    durable.keySet().stream()
        .map(SimulatedDamage::shardOf)
        .distinct()
        .filter(shard -> !kept.contains(shard))
        .forEach(onLoss::accept);
    durable.keySet().removeIf(key -> !kept.contains(shardOf(key)));
    damage.clear();
    restart();
  }

  private void requireReads() {
    if (failsReads) {
      throw failure();
    }
  }

  private final class Opened implements StateDatabase {
    private final int openedIn = life;

    /** After one failed write RocksDB takes no other, until it is opened again. */
    private boolean hasFailed;

    @Override
    public void write(Changes changes) {
      hasFailed |= failsWrites;
      if (hasFailed) {
        throw failure();
      } else if (life == openedIn) {
        SimulatedStates.this.write(changes);
      }
    }

    /** A crash may leave any first part of these writes. */
    @Override
    public void replace(byte[] from, byte[] to, SortedEntries entries) throws IOException {
      Changes deletions = new Changes();
      scan(
          from,
          (key, _) -> {
            boolean isWithin = Arrays.compareUnsigned(key, to) < 0;
            if (isWithin) {
              deletions.delete(key);
            }
            return isWithin;
          });
      writeIfAny(deletions);
      Changes fresh = new Changes();
      entries.within(from, to).forEach(fresh::put);
      writeIfAny(fresh);
    }

    private void writeIfAny(Changes changes) {
      if (changes.bytes() > 0) {
        write(changes);
      }
    }

    @Override
    public void hurry(long mark) {
      hurriedMark = Math.max(hurriedMark, mark);
      await(mark);
    }

    @Override
    public Optional<ByteBuffer> get(byte[] key) {
      requireReads();
      damage.onGet(key);
      return Optional.ofNullable(current.get(key)).map(SimulatedStates::readOnly);
    }

    @Override
    public void scan(byte[] from, Visitor visitor) {
      SimulatedStates.this.scan(current, from, visitor);
    }

    @Override
    public Frozen freeze() {
      NavigableMap<byte[], byte[]> now = newMap();
      now.putAll(current);
      return new Frozen() {
        @Override
        public void scan(byte[] from, Visitor visitor) {
          SimulatedStates.this.scan(now, from, visitor);
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public long approximateBytes(byte[] from, byte[] to) {
      return durable.subMap(from, to).entrySet().stream()
          .mapToLong(entry -> entry.getKey().length + entry.getValue().length)
          .sum();
    }

    @Override
    public long verifyNext() {
      if (life == openedIn) {
        damage.verifyAll();
      }
      return 0;
    }

    @Override
    public long mark() {
      return written;
    }

    @Override
    public boolean isDurable(long mark) {
      await(mark);
      return SimulatedStates.this.isDurable(mark);
    }

    @Override
    public void close() {}
  }

  /** The process has ended. */
  void crash(Loss loss) {
    makeDurable(
        switch (loss) {
          case NOTHING -> young.size();
          case SUFFIX -> random.nextInt(young.size() + 1);
          case EVERYTHING -> 0;
        });
    restart();
  }

  private void restart() {
    life++;
    isFlushing = false;
    young.clear();
    youngBytes = 0;
    current = newMap();
    current.putAll(durable);
  }

  /** Deletes everything. */
  void wipe() {
    damage.clear();
    durable.clear();
    restart();
  }

  /** Returns what brings back all that is durable now. */
  Runnable copy() {
    NavigableMap<byte[], byte[]> copied = newMap();
    copied.putAll(durable);
    return () -> {
      durable.clear();
      durable.putAll(copied);
      restart();
    };
  }
}
