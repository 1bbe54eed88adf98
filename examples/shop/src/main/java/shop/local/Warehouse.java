package shop.local;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Another system, which gets the shop's orders through a web hook and keeps the latest in memory.
 * An order may come twice, with the same key. Thread-safe.
 */
public final class Warehouse {
  private static final int MAX_ORDERS = 100_000;

  private final Map<String, JsonNode> orders = new LinkedHashMap<>();

  public synchronized void receive(String key, JsonNode order) {
    orders.putIfAbsent(key, order);
    if (orders.size() > MAX_ORDERS) {
      orders.remove(orders.keySet().iterator().next());
    }
  }

  /** Returns the orders, the newest first. */
  public synchronized List<JsonNode> orders() {
    List<JsonNode> all = new ArrayList<>(orders.values());
    Collections.reverse(all);
    return all;
  }
}
