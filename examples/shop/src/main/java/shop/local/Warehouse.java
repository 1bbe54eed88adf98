package shop.local;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import shop.Http.Response;

/** Gets the shop's orders through a web hook. */
public final class Warehouse extends OtherSystem {
  private final Map<String, JsonNode> orders = latest();

  @Override
  Response work(String path, JsonNode order) throws IOException {
    orders.put(UUID.randomUUID().toString(), order);
    return Response.ok(Map.of());
  }

  /** Returns the orders, the newest first. */
  public synchronized List<JsonNode> orders() {
    return newestFirst(orders);
  }
}
