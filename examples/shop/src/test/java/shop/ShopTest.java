package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static shop.Client.await;
import static shop.Client.statusOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.testkit.DurableEffectsTestKit;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import shop.Http.Response;
import shop.Item.Stock;
import shop.local.Warehouse;

/** The API on the real store, in one node without a cluster. Each test has its own products. */
class ShopTest {
  private static final Warehouse WAREHOUSE = new Warehouse();
  private static final AtomicInteger POSTS = new AtomicInteger();
  private static Http hook;
  private static ActorSystem<Void> system;
  private static Http api;
  private static Client shop;

  @BeforeAll
  static void start() throws IOException {
    hook =
        new Http(
            0,
            request -> {
              if (POSTS.incrementAndGet() == 1) {
                return Response.error(503, "The first attempt fails.");
              }
              WAREHOUSE.receive(request.header("Idempotency-Key").orElseThrow(), request.json());
              return Response.ok(Map.of());
            });
    Map<String, String> settings =
        Map.of(
            "pekko.actor.provider",
            "local",
            "troupe.sharding.shards",
            "3",
            "pekko.management.http.port",
            "0",
            "shop.http-port",
            "0",
            "shop.reservation-time",
            "1h",
            "shop.web-hook",
            hook.uri().toString());
    system =
        ActorSystem.create(
            Behaviors.empty(),
            "shop",
            ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load()));
    api = Node.start(system);
    shop = new Client(api.uri());
  }

  @AfterAll
  static void stop() {
    api.close();
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
    hook.close();
  }

  @Test
  void an_order_counts_once_and_reaches_the_stock_and_the_web_hook() {
    JsonNode made = shop.post("api/carts", "new", Map.of("customer", "anna")).ok();
    String cart = "api/carts/" + made.get("id").asText();
    for (int attempt = 0; attempt < 2; attempt++) {
      shop.post(cart + "/items", "masks", Map.of("sku", "mask", "quantity", 2)).ok();
    }
    shop.post(cart + "/items", Map.of("sku", "hat", "quantity", 1)).ok();
    assertEquals(made, shop.post("api/carts", "new", Map.of("customer", "anna")).ok());
    assertEquals(409, shop.post(cart + "/pay", Map.of()).status());

    shop.post(cart + "/checkout", Map.of()).ok();
    assertEquals("RESERVED", statusOf(shop.cartAfter("RESERVING", cart)));
    assertEquals(new Stock(38, 2, 0), shop.stock("mask"));
    JsonNode paid = shop.post(cart + "/pay", "pay", Map.of()).ok();

    assertEquals(paid, shop.post(cart + "/pay", "pay", Map.of()).ok());
    await("the masks are sold", () -> shop.stock("mask"), new Stock(38, 0, 2)::equals);
    await("the hat is sold", () -> shop.stock("hat"), new Stock(24, 0, 1)::equals);
    assertEquals(List.of("mask", "hat"), shop.get("api/popular").findValuesAsText("sku"));
    List<JsonNode> orders = await("the order comes", WAREHOUSE::orders, all -> !all.isEmpty());
    assertEquals(2 * 2400 + 5900, orders.get(0).get("cents").asLong());
  }

  @Test
  void a_checkout_that_one_item_refuses_releases_the_others() {
    String cart = shop.newCart("ben");
    shop.post(cart + "/items", Map.of("sku", "drum", "quantity", 1)).ok();
    shop.post(cart + "/items", Map.of("sku", "unicycle", "quantity", 4)).ok();

    shop.post(cart + "/checkout", Map.of()).ok();

    JsonNode refused = shop.cartAfter("RESERVING", cart);
    assertEquals("Not enough in stock: Unicycle.", refused.at("/progress/notice").asText());
    await("the drum is released", () -> shop.stock("drum"), new Stock(12, 0, 0)::equals);
    shop.post("api/items/unicycle/restock", Map.of("quantity", 1)).ok();
    shop.post(cart + "/checkout", Map.of()).ok();
    assertEquals("RESERVED", statusOf(shop.cartAfter("RESERVING", cart)));
    assertEquals(new Stock(11, 1, 0), shop.stock("drum"));
  }

  @Test
  void a_reservation_that_is_not_paid_in_time_is_released() {
    var effects = DurableEffectsTestKit.create(system, Cart.effects(), "c");
    Cart.Event filled = new Cart.LineSet("hat", new CartState.Line(1, 5900));
    CartState cart =
        CartState.none("c").after(new Cart.Created("eve", effects.now())).after(filled);
    Cart.Event checkedOut = new Cart.CheckedOut(effects.now().plusSeconds(30));
    effects.persist(cart.after(checkedOut), checkedOut);

    assertEquals(List.of(), effects.timePasses(Duration.ofSeconds(29)));
    assertEquals(List.of(new Cart.Expire()), effects.timePasses(Duration.ofSeconds(1)));
    Cart.Event expired = new Cart.Reopened("expired");
    effects.persist(cart.after(checkedOut).after(expired), expired);
    assertEquals(
        List.of(new Item.Reserve("c", 1, 1), new Item.Release("c")),
        effects.takeSends(Item.TYPE, "hat"));
  }

  @Test
  void the_carts_of_a_customer_come_in_pages_with_the_newest_first() {
    List<String> made = new ArrayList<>();
    for (int i = 0; i < 21; i++) {
      made.add(0, shop.newCart("cleo").substring("api/carts/".length()));
    }
    shop.newCart("cleopatra");

    JsonNode first = shop.get("api/carts?customer=cleo");
    JsonNode second = shop.get("api/carts?customer=cleo&after=" + first.get("next").asText());

    assertEquals(made.subList(0, 20), first.findValuesAsText("id"));
    assertEquals(made.subList(20, 21), second.findValuesAsText("id"));
    assertFalse(second.hasNonNull("next"));
  }

  @Test
  void bad_requests_are_refused_and_change_nothing() {
    String cart = shop.newCart("dora");
    String items = cart + "/items";
    shop.post(items, "used", Map.of("sku", "lantern", "quantity", 1)).ok();

    assertEquals(422, shop.post(items, "used", Map.of("sku", "lantern", "quantity", 2)).status());
    assertEquals(400, shop.post(items, "", Map.of("sku", "lantern", "quantity", 1)).status());
    assertEquals(400, shop.post(items, Map.of("sku", "piano", "quantity", 1)).status());
    assertEquals(400, shop.post(items, Map.of("sku", "lantern", "quantity", 1.5)).status());
    assertEquals(409, shop.post(items, Map.of("sku", "lantern", "quantity", -2)).status());
    assertEquals(400, shop.send("POST", items, "broken", "{").status());
    assertEquals(400, shop.send("POST", "api/carts", "k", "{\"customer\": \"\\ud800\"}").status());
    assertEquals(413, shop.post("api/carts", Map.of("customer", "x".repeat(9_000))).status());
    assertEquals(404, shop.send("GET", "api/carts/unknown", "", "").status());
    Client.Answer damaged = shop.send("GET", "api/carts?customer=dora&after=xyz", "", "");
    assertEquals(400, damaged.status());
    assertTrue(damaged.body().toString().contains("cursor"), damaged::toString);
    assertEquals(850, shop.get(cart).get("cents").asLong());
  }
}
