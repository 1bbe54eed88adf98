package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static shop.Client.statusOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.testkit.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import shop.Item.Stock;
import shop.local.Provider;
import shop.local.Warehouse;

/** The API on the real store, in one node on a test's clock. Each test has its own carts. */
class ShopTest {
  private static final Provider PROVIDER = new Provider();
  private static final Warehouse WAREHOUSE = new Warehouse();
  private static final Map<String, String> GOOD_CARD = Map.of("card", "good");
  private static Http provider;
  private static Http hook;
  private static TestCluster cluster;
  private static Http api;
  private static Client shop;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    provider = new Http(0, PROVIDER::answer);
    hook = new Http(0, WAREHOUSE::answer);
    cluster =
        TestCluster.in(directory)
            .size(1)
            .at(Instant.parse("2030-01-01T09:00:00Z"))
            .settings(
                """
                pekko.management.http.port = 0
                shop { http-port = 0, provider = "%sprovider", web-hook = "%s" }
                """
                    .formatted(provider.uri(), hook.uri()))
            .start();
    api = Node.start(cluster.system("node-1"));
    shop = new Client(api.uri());
  }

  @AfterEach
  void mend() {
    PROVIDER.setBroken(false);
    WAREHOUSE.setBroken(false);
  }

  @AfterAll
  static void stop() {
    api.close();
    cluster.close();
    provider.close();
    hook.close();
  }

  /** Returns a cart after some seconds. With 0, all that is due now has been done. */
  private static JsonNode after(int seconds, String cart) {
    cluster.timePasses(Duration.ofSeconds(seconds));
    return shop.get(cart);
  }

  private static String reservedCart(String sku) {
    String cart = shop.newCart("eve");
    shop.post(cart + "/items", Map.of("sku", sku, "quantity", 1)).ok();
    shop.post(cart + "/checkout", Map.of()).ok();
    assertEquals("RESERVED", statusOf(after(0, cart)));
    return cart;
  }

  private static String noticeOf(JsonNode cart) {
    return cart.at("/progress/notice").asText();
  }

  /** Returns all that the provider has done for a cart. */
  private static List<String> chargesOf(String cart) {
    return PROVIDER.charges().stream()
        .filter(it -> ("api/carts/" + it.payment()).startsWith(cart))
        .map(it -> it.state() + " " + it.cents())
        .toList();
  }

  @Test
  void an_order_counts_once_and_reaches_the_provider_the_stock_and_the_web_hook() {
    JsonNode made = shop.post("api/carts", "new", Map.of("customer", "anna")).ok();
    String cart = "api/carts/" + made.get("id").asText();
    for (int attempt = 0; attempt < 2; attempt++) {
      shop.post(cart + "/items", "masks", Map.of("sku", "mask", "quantity", 2)).ok();
    }
    shop.post(cart + "/items", Map.of("sku", "hat", "quantity", 1)).ok();
    assertEquals(made, shop.post("api/carts", "new", Map.of("customer", "anna")).ok());
    assertEquals(409, shop.post(cart + "/pay", GOOD_CARD).status());

    shop.post(cart + "/checkout", Map.of()).ok();
    assertEquals("RESERVED", statusOf(after(0, cart)));
    assertEquals(new Stock(38, 2, 0), shop.stock("mask"));
    PROVIDER.setBroken(true);
    WAREHOUSE.setBroken(true);
    long requests = PROVIDER.requests();
    JsonNode paying = shop.post(cart + "/pay", "pay", GOOD_CARD).ok();

    assertEquals(paying, shop.post(cart + "/pay", "pay", GOOD_CARD).ok());
    assertEquals("PAYING", statusOf(after(40, cart)), "a payment keeps its reservation");
    assertTrue(PROVIDER.requests() - requests > 15, "Retry-After asks for one in 2 s");
    PROVIDER.setBroken(false);
    assertEquals("ORDERED", statusOf(after(10, cart)));
    assertEquals(List.of("charged 10700"), chargesOf(cart));
    assertEquals(new Stock(38, 0, 2), shop.stock("mask"));
    assertEquals(new Stock(24, 0, 1), shop.stock("hat"));
    assertEquals(List.of("mask", "hat"), shop.get("api/popular").findValuesAsText("sku"));
    WAREHOUSE.setBroken(false);
    cluster.timePasses(Duration.ofSeconds(10));
    assertTrue(WAREHOUSE.requests() > 1);
    assertEquals(
        List.of(10_700L), WAREHOUSE.orders().stream().map(it -> it.get("cents").asLong()).toList());
  }

  @Test
  void a_declined_card_releases_the_items() {
    String cart = reservedCart("balls");

    shop.post(cart + "/pay", Map.of("card", "declined")).ok();

    assertEquals("Your card is declined.", noticeOf(after(0, cart)));
    assertEquals(List.of("declined 1250"), chargesOf(cart));
    assertEquals(new Stock(100, 0, 0), shop.stock("balls"));
  }

  @Test
  void a_charge_that_gets_no_answer_is_given_up_and_refunded() {
    String cart = reservedCart("balls");
    PROVIDER.setBroken(true);

    shop.post(cart + "/pay", GOOD_CARD).ok();

    assertEquals("PAYING", statusOf(after(59, cart)));
    assertEquals(List.of("charged 1250"), chargesOf(cart));
    assertEquals("OPEN", statusOf(after(1, cart)));
    assertEquals(List.of("refunded 1250"), chargesOf(cart));
    assertEquals(new Stock(100, 0, 0), shop.stock("balls"));
  }

  @Test
  void a_charge_with_a_stored_500_is_refunded_also_if_the_refund_gets_one() {
    String cart = reservedCart("balls");

    shop.post(cart + "/pay", Map.of("card", "faulty")).ok();

    assertEquals("OPEN", statusOf(after(90, cart)));
    assertEquals(List.of("refunded 1250"), chargesOf(cart));
  }

  @Test
  void a_checkout_that_one_item_refuses_releases_the_others() {
    String cart = shop.newCart("ben");
    shop.post(cart + "/items", Map.of("sku", "drum", "quantity", 1)).ok();
    shop.post(cart + "/items", Map.of("sku", "unicycle", "quantity", 4)).ok();

    shop.post(cart + "/checkout", Map.of()).ok();

    assertEquals("Not enough in stock: Unicycle.", noticeOf(after(0, cart)));
    assertEquals(new Stock(12, 0, 0), shop.stock("drum"));
    shop.post("api/items/unicycle/restock", Map.of("quantity", 1)).ok();
    shop.post(cart + "/checkout", Map.of()).ok();
    assertEquals("RESERVED", statusOf(after(0, cart)));
    assertEquals(new Stock(11, 1, 0), shop.stock("drum"));
  }

  @Test
  void a_reservation_that_is_not_paid_in_time_is_released() {
    String cart = reservedCart("lantern");

    assertEquals("RESERVED", statusOf(after(29, cart)));
    assertEquals(new Stock(59, 1, 0), shop.stock("lantern"));
    assertEquals("The reservation has expired.", noticeOf(after(1, cart)));
    assertEquals(new Stock(60, 0, 0), shop.stock("lantern"));
  }

  @Test
  void the_carts_of_a_customer_come_in_pages_with_the_newest_first() {
    List<String> made = new ArrayList<>();
    for (int i = 0; i < 21; i++) {
      made.add(0, shop.newCart("cleo").substring("api/carts/".length()));
      cluster.timePasses(Duration.ofSeconds(1));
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
    assertEquals(400, shop.post(cart + "/pay", Map.of()).status());
    assertEquals(404, shop.send("GET", "api/carts/unknown", "", "").status());
    Client.Answer damaged = shop.send("GET", "api/carts?customer=dora&after=xyz", "", "");
    assertEquals(400, damaged.status());
    assertTrue(damaged.body().toString().contains("cursor"), damaged::toString);
    assertEquals(850, shop.get(cart).get("cents").asLong());
  }
}
