package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static shop.Client.await;
import static shop.Client.statusOf;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import shop.local.LocalShop;
import shop.local.NodeProcess;
import shop.local.OtherSystem;

/**
 * Kills and pauses the JVMs of the shop under load, and then checks its books: {@code mvn test
 * -Dfaults=30 -Dtest=SoakTest}. {@code -Dseed=..} repeats the order of the faults.
 */
@EnabledIfSystemProperty(named = "faults", matches = "\\d+")
class SoakTest {
  private static final int SHOPPERS = 6;
  private static final int CARTS_BETWEEN_FAULTS = 12;

  private final List<Shopper> shoppers = new ArrayList<>();
  private final List<CompletableFuture<Void>> load = new ArrayList<>();
  private volatile boolean isOver;

  @Test
  void stock_totals_charges_and_orders_are_exact_after_kills_and_pauses(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    long seed = Long.getLong("seed", 1);
    System.out.println("seed " + seed + ", logs in " + directory);
    Random random = new Random(seed);
    ExecutorService threads = Executors.newFixedThreadPool(SHOPPERS);
    try (LocalShop shop =
        new LocalShop(directory, 0, "-Dshop.reservation-time=8s", "-Dshop.payment-time=1h")) {
      Client client = new Client(shop.uri());
      for (int i = 0; i < SHOPPERS; i++) {
        Shopper shopper = new Shopper("shopper-" + i, client, random.nextLong());
        shoppers.add(shopper);
        load.add(CompletableFuture.runAsync(() -> keepShopping(shopper), threads));
      }
      for (int fault = 1; fault <= Integer.getInteger("faults"); fault++) {
        awaitAllUp(shop);
        strike(fault, shop, random);
      }
      awaitAllUp(shop);
      isOver = true;
      load.forEach(CompletableFuture::join);

      Map<String, Map<String, Integer>> paid = new HashMap<>();
      shoppers.forEach(shopper -> paid.putAll(shopper.paid));
      assertFalse(paid.isEmpty());
      shoppers.forEach(shopper -> checkCarts(client, shopper));
      Product.ALL.forEach(product -> checkStock(client, product, paid));
      checkCharges(shop, paid);
      checkOrders(shop, paid);
      System.out.println(carts() + " carts and " + paid.size() + " orders are exact");
    } finally {
      isOver = true;
      threads.shutdownNow();
    }
  }

  private void keepShopping(Shopper shopper) {
    while (!isOver) {
      shopper.shopOnce();
    }
  }

  /** The shop must go on while a node is killed. During a pause, another system is broken too. */
  private void strike(int fault, LocalShop shop, Random random) throws Exception {
    NodeProcess node = shop.nodes().get(random.nextInt(shop.nodes().size()));
    if (fault % 2 == 1) {
      System.out.println("fault " + fault + ": " + node.name() + " is killed");
      node.kill();
      awaitMoreCarts();
      node.start();
    } else {
      int millis = 500 + random.nextInt(12_000);
      System.out.println(
          "fault " + fault + ": " + node.name() + " is paused for " + millis + " ms");
      long pid = node.pid();
      OtherSystem other = fault % 4 == 2 ? shop.provider() : shop.warehouse();
      other.setBroken(true);
      signal("STOP", pid);
      Thread.sleep(millis);
      signal("CONT", pid);
      other.setBroken(false);
    }
  }

  private static void signal(String name, long pid) throws IOException, InterruptedException {
    new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid).inheritIO().start().waitFor();
  }

  private void awaitAllUp(LocalShop shop) {
    shop.nodes()
        .forEach(it -> await(it.name() + " is up", () -> LocalShop.state(it), "up"::equals));
    awaitMoreCarts();
  }

  private void awaitMoreCarts() {
    int enough = carts() + CARTS_BETWEEN_FAULTS;
    await("the shop goes on", this::carts, count -> count >= enough);
  }

  /** Throws if a shopper has failed. */
  private int carts() {
    load.forEach(shopping -> shopping.getNow(null));
    return shoppers.stream().mapToInt(shopper -> shopper.carts.size()).sum();
  }

  /** The view has each cart once, as its entity has it. All that were not paid have expired. */
  private static void checkCarts(Client client, Shopper shopper) {
    Map<String, JsonNode> entities = new HashMap<>();
    shopper.carts.forEach(
        (id, lines) -> {
          JsonNode cart = client.cartAfter("RESERVED", "api/carts/" + id);
          assertEquals(shopper.paid.containsKey(id) ? "ORDERED" : "OPEN", statusOf(cart), id);
          assertEquals(Shopper.cents(lines), cart.get("cents").asLong(), id);
          entities.put(id, cart);
        });
    Map<String, JsonNode> rows = new HashMap<>();
    String path = "api/carts?customer=" + shopper.name;
    for (JsonNode page = client.get(path);
        ;
        page = client.get(path + "&after=" + page.get("next").asText())) {
      page.get("carts").forEach(row -> assertEquals(null, rows.put(row.get("id").asText(), row)));
      if (!page.hasNonNull("next")) {
        break;
      }
    }
    assertEquals(entities, rows);
  }

  private void checkStock(Client client, Product product, Map<String, Map<String, Integer>> paid) {
    String sku = product.sku();
    long sold = paid.values().stream().mapToLong(lines -> lines.getOrDefault(sku, 0)).sum();
    long restocked = shoppers.stream().mapToLong(it -> it.restocked.getOrDefault(sku, 0)).sum();
    Item.Stock stock =
        await(sku + " is settled", () -> client.stock(sku), it -> it.reserved() == 0);
    assertEquals(new Item.Stock(product.firstStock() + restocked - sold, 0, sold), stock, sku);
    assertFalse(stock.available() < 0, sku + " is oversold");
  }

  private static void checkCharges(LocalShop shop, Map<String, Map<String, Integer>> paid) {
    assertEquals(
        paid.entrySet().stream()
            .map(it -> it.getKey() + "/1 " + Shopper.cents(it.getValue()))
            .sorted()
            .toList(),
        shop.provider().charges().stream()
            .filter(it -> !it.state().equals("declined"))
            .map(it -> it.payment() + " " + it.cents())
            .sorted()
            .toList());
  }

  private static void checkOrders(LocalShop shop, Map<String, Map<String, Integer>> paid) {
    await("all orders have come", () -> shop.warehouse().orders().size(), it -> it >= paid.size());
    Map<String, Long> expected = new HashMap<>();
    paid.forEach((id, lines) -> expected.put(id, Shopper.cents(lines)));
    Map<String, Long> received = new HashMap<>();
    shop.warehouse()
        .orders()
        .forEach(it -> received.put(it.get("id").asText(), it.get("cents").asLong()));
    assertEquals(expected, received);
    assertEquals(paid.size(), shop.warehouse().orders().size());
  }
}
