package io.troupe.sharding.internal.base;

import io.troupe.sharding.spi.BusyEntities;
import io.troupe.sharding.spi.BusyEntities.Counted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts messages by shard, and finds the busiest entities in a table of fixed size, by the method
 * of Misra and Gries. A message takes constant time on average. Thread-safe.
 */
public final class MessageCount {

  static final int MAX_ENTITIES = 1024;

  private record Key(String type, String id, int shard) {}

  private static final class Count {
    private long messages;
  }

  private final Map<Key, Count> entities = new HashMap<>();
  private final Map<Integer, Long> shards = new HashMap<>();
  private long maxError;

  /** If the table has no room for the entity, this message and one of each other are left out. */
  synchronized void add(String type, String id, int shard) {
    shards.merge(shard, 1L, Long::sum);
    entities.computeIfAbsent(new Key(type, id, shard), first -> new Count()).messages++;
    if (entities.size() > MAX_ENTITIES) {
      entities.values().removeIf(count -> --count.messages == 0);
      maxError++;
    }
  }

  synchronized void forget(String type, String id, int shard) {
    entities.remove(new Key(type, id, shard));
  }

  /** Returns what was counted in so much time. */
  public synchronized BusyEntities result(long nanos) {
    List<Counted> counted = new ArrayList<>();
    entities.forEach((key, count) ->
        counted.add(new Counted(key.type(), key.id(), key.shard(), count.messages)));
    counted.sort(Comparator.comparingLong(Counted::messages).reversed());
    return new BusyEntities(nanos, shards, counted, maxError);
  }
}
