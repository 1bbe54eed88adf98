package io.troupe.simulator.actors.evidence;

import io.troupe.persistence.database.SortedEntries;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The entries of one shard, in memory and without faults. It lists what has changed. */
final class ReferenceDatabase implements StateDatabase {
  private final NavigableMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
  private List<Change> changes = new ArrayList<>();

  /**
   * Returns the letter that tells the kind of a key: see {@link ShardKeys}. A block has {@code #}.
   */
  static char kindOf(byte[] key) {
    return key[0] < 0 ? '#' : (char) key[Integer.BYTES];
  }

  /** Returns the entries as they are now. Later changes do not reach the result. */
  NavigableMap<byte[], byte[]> copy() {
    return new TreeMap<>(entries);
  }

  /** Returns the changes after the last call. */
  List<Change> takeChanges() {
    List<Change> taken = changes;
    changes = new ArrayList<>();
    return taken;
  }

  @Override
  public void write(Changes written) {
    written.forEach((key, value) -> {
      byte[] before = value.isPresent() ? entries.put(key, value.get()) : entries.remove(key);
      if (!Arrays.equals(before, value.orElse(null))) {
        changes.add(new Change(key, before, value.orElse(null)));
      }
    });
  }

  @Override
  public void replace(byte[] from, byte[] to, SortedEntries fresh) throws IOException {
    Changes all = new Changes();
    entries.subMap(from, to).keySet().forEach(all::delete);
    fresh.within(from, to).forEach(all::put);
    write(all);
  }

  @Override
  public Optional<ByteBuffer> get(byte[] key) {
    return Optional.ofNullable(entries.get(key)).map(ByteBuffer::wrap);
  }

  @Override
  public void scan(byte[] from, Visitor visitor) {
    Map.Entry<byte[], byte[]> next = entries.ceilingEntry(from);
    while (next != null && visitor.visit(next.getKey(), ByteBuffer.wrap(next.getValue()))) {
      next = entries.higherEntry(next.getKey());
    }
  }

  @Override
  public Frozen freeze() {
    return new Frozen() {
      @Override
      public void scan(byte[] from, Visitor visitor) {
        throw new UnsupportedOperationException("no backup reads the reference");
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public long mark() {
    return 0;
  }

  @Override
  public boolean isDurable(long mark) {
    return true;
  }

  @Override
  public void close() {}
}
