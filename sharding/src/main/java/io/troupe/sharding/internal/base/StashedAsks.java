package io.troupe.sharding.internal.base;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * The keys of the asks that a node's entities have stashed. Only a test's clock needs them.
 * Thread-safe.
 */
public final class StashedAsks {
  private final Map<String, BooleanSupplier> asks = new ConcurrentHashMap<>();

  public void add(String key, BooleanSupplier isStillStashed) {
    asks.values().removeIf(it -> !it.getAsBoolean());
    asks.put(key, isStillStashed);
  }

  public boolean has(String key) {
    return asks.getOrDefault(key, () -> false).getAsBoolean();
  }
}
