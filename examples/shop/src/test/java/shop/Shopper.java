package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static shop.Client.statusOf;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** A customer who notes what the shop has acknowledged, and sends some requests twice. */
final class Shopper {
  final String name;

  /** The quantities by product, of each cart by its id. */
  final Map<String, Map<String, Integer>> carts = new ConcurrentHashMap<>();

  final Map<String, Map<String, Integer>> paid = new ConcurrentHashMap<>();
  final Map<String, Integer> restocked = new ConcurrentHashMap<>();

  private final Client shop;
  private final Random random;

  Shopper(String name, Client shop, long seed) {
    this.name = name;
    this.shop = shop;
    this.random = new Random(seed);
  }

  static long cents(Map<String, Integer> lines) {
    return lines.entrySet().stream()
        .mapToLong(line -> line.getValue() * Product.find(line.getKey()).orElseThrow().cents())
        .sum();
  }

  /** Fills a cart, checks it out, and mostly pays. Otherwise the reservation expires. */
  void shopOnce() {
    String id = post("api/carts", Map.of("customer", name)).ok().get("id").asText();
    String cart = "api/carts/" + id;
    Map<String, Integer> lines = new HashMap<>();
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      String sku = Product.ALL.get(random.nextInt(Product.ALL.size())).sku();
      int quantity = 1 + random.nextInt(3);
      lines.merge(sku, quantity, Integer::sum);
      JsonNode now = post(cart + "/items", Map.of("sku", sku, "quantity", quantity)).ok();
      assertEquals(cents(lines), now.get("cents").asLong(), now::toString);
    }
    carts.put(id, lines);
    post(cart + "/checkout", Map.of()).ok();
    if (statusOf(shop.cartAfter("RESERVING", cart)).equals("OPEN")) {
      lines.keySet().forEach(this::restock);
    } else if (random.nextInt(5) > 0) {
      String card = random.nextInt(10) == 0 ? "declined" : "good";
      Client.Answer answer = post(cart + "/pay", Map.of("card", card));
      if (answer.status() != 409) { // else it has expired meanwhile
        answer.ok();
        String status = statusOf(shop.cartAfter("PAYING", cart));
        assertEquals(card.equals("good") ? "ORDERED" : "OPEN", status, id);
        if (card.equals("good")) {
          paid.put(id, lines);
        }
      }
    }
  }

  private void restock(String sku) {
    post("api/items/" + sku + "/restock", Map.of("quantity", 10)).ok();
    restocked.merge(sku, 10, Integer::sum);
  }

  private Client.Answer post(String path, Map<String, ?> body) {
    String key = UUID.randomUUID().toString();
    Client.Answer first = shop.post(path, key, body);
    if (random.nextInt(10) == 0) {
      assertEquals(first, shop.post(path, key, body), "the answer to a repeat");
    }
    return first;
  }
}
