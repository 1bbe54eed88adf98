package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import shop.local.LocalShop;
import shop.local.Provider;

/** The page in Chromium, on three JVMs: {@code mvn test -Dbrowser=true -Dtest=PageTest}. */
@EnabledIfSystemProperty(named = "browser", matches = "true")
class PageTest {
  private static final String MARKUP = "<b id=\"bold\">Anna</b> & co";
  private static final String ENTER = "\uE007";

  @Test
  void a_customer_shops_while_nodes_are_killed(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
    try (LocalShop shop = new LocalShop(directory, 0, "-Dshop.payment-time=1h");
        Browser page = new Browser(directory)) {
      page.open(shop.uri());
      shop.nodes().forEach(node -> page.await("#" + node.name(), "up"));
      page.await("#item-mask", "40 in stock");
      page.type("#customer", MARKUP);
      page.click("#item-mask .primary");
      page.await("#total", "24.00");

      page.click("#node-1 button");
      page.await("#node-1", "killed");
      page.click("#item-mask .primary");
      page.click("#item-hat .primary");
      page.await("#total", "107.00");
      page.click("#checkout");
      page.await("#cart-status", "reserved for");
      page.click("#card [value=declined]");
      page.click("#pay");
      page.await("#notice", "Your card is declined.");

      // The broken provider charges the card, and loses its answer. The repeats charge nothing.
      page.click("#provider button");
      page.await("#provider", "broken");
      page.click("#checkout");
      page.await("#cart-status", "reserved for");
      page.click("#card [value=good]");
      page.click("#pay");
      page.await("#cart-status", "paying");
      Client.await("the charge is repeated", shop.provider()::requests, all -> all > 3);
      followTheFailingCharge(page);
      page.open(shop.uri());
      page.type("#customer", MARKUP);
      page.await("#provider", "broken");
      page.click("#provider button");
      page.await("#carts", "ordered");
      page.await("#provider", "2 payments from");
      assertEquals(
          List.of("charged", "declined"),
          shop.provider().charges().stream().map(Provider.Charge::state).toList());
      page.await("#popular", "2 sold");
      page.await("#orders", MARKUP);
      assertEquals(0, page.eval("document.querySelectorAll('#bold').length").asInt());

      page.click("#item-drum .primary");
      page.await("#total", "129.00");
      page.click("#checkout");
      page.await("#item-drum", "11 in stock, 1 reserved");
      page.click("#warehouse button");
      page.await("#warehouse", "broken");
      assertEquals(360, page.photograph("shop", 360, "dark"));
      assertEquals(1280, page.photograph("shop", 1280, "light"));

      // Without a majority the page waits. The click counts once, and the reservation expires.
      page.click("#node-2 button");
      page.await("#node-2", "killed");
      page.click("#item-lantern button:not(.primary)");
      page.await("#message", "counts once");
      page.click("#node-1 button");
      page.await("#item-lantern", "70 in stock");
      page.await("#notice", "The reservation has expired.");
      page.await("#item-drum", "12 in stock");
      assertEquals(70, new Client(shop.uri()).stock("lantern").available());
      assertEquals(List.of(), page.errors());

      String order = shop.warehouse().orders().get(0).get("id").asText();
      page.await("#charges", "#" + order.substring(0, 8));
      follow(page, "#orders a");
      page.await("#place", order);
      page.await("#state", "ORDERED");
    }
  }

  @Test
  void a_new_shop_has_no_failed_asks(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws IOException {
    try (LocalShop shop = new LocalShop(directory, 0);
        Browser page = new Browser(directory)) {
      page.open(shop.uri());
      shop.nodes().forEach(node -> page.await("#" + node.name(), "up"));
      follow(page, "#dashboard");
      page.await("#where", "figures of 3 nodes");
      page.await("#problems", "all served");

      String problems = page.eval("document.querySelector('#problems').textContent").asText();
      assertFalse(problems.contains(" ask"), problems);
    }
  }

  /** The manual has the pictures of this test. */
  @Test
  void support_finds_a_failing_charge_with_the_role_read(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
    Path tokens =
        Files.writeString(directory.resolve("tokens"), "support read the-token-of-support\n");
    String[] options = {
      "-Dshop.payment-time=1h", "-Dtroupe.management.named-tokens-file=" + tokens
    };
    try (LocalShop shop = new LocalShop(directory, 0, options);
        Browser page = new Browser(directory)) {
      page.open(shop.uri());
      shop.nodes().forEach(node -> page.await("#" + node.name(), "up"));
      Client client = new Client(shop.uri());
      for (String customer :
          List.of("Clara Meyer", "Clara Schmidt", "Clara Schmidt", "Clarence Ito")) {
        client.cartAfter("PAYING", buy(client, customer, customer.length() % 4 + 1));
      }
      follow(page, "#dashboard");
      page.await("#where", "figures of 3 nodes");
      page.await("#problems", "all served");
      photograph(page, "dashboard");

      shop.provider().setBroken(true);
      buy(client, "Clara Schmidt", 3);
      page.await("nav", "1 failing");
      page.type("#token", "the-token-of-support");
      page.await("#role", "support may read");
      page.type("#search-text", "clara " + ENTER);
      page.await("#found .status", "charge fails");
      page.await("#found .line", "13100");
      photograph(page, "search");

      page.click("#found .status a");
      page.await("#timeline", "answers 50");
      page.click("[data-event='3'] a");
      page.await("#state .diff", "cents 7200 → 13100");
      photograph(page, "entity");
      assertEquals(List.of(), page.errors());
    }
  }

  /** Returns the path of a cart with some masks and a hat, whose payment has begun. */
  private static String buy(Client client, String customer, int masks) {
    String cart = client.newCart(customer);
    client.post(cart + "/items", Map.of("sku", "mask", "quantity", masks)).ok();
    client.post(cart + "/items", Map.of("sku", "hat", "quantity", 1)).ok();
    client.post(cart + "/checkout", Map.of()).ok();
    client.cartAfter("RESERVING", cart);
    client.post(cart + "/pay", Map.of("card", "good")).ok();
    return cart;
  }

  private static void follow(Browser page, String link) {
    page.open(URI.create(page.eval("document.querySelector(arguments[0]).href", link).asText()));
  }

  /** Three clicks lead from the dashboard's first page to an earlier state of the charge's cart. */
  private static void followTheFailingCharge(Browser page) throws IOException {
    follow(page, "#dashboard");
    page.await("nav", "1 failing");
    page.await("#findings", "node-down");
    photograph(page, "cluster");
    page.click("nav [href='#/deliveries']");
    page.await("#stuck", "Call charge");
    photograph(page, "deliveries");
    page.click("#stuck .owner a");
    page.await("#state", "PAYING");
    page.await("#timeline", "Call charge");
    page.click("[data-event='3'] a");
    page.await("#state .diff", "lines.mask.quantity 1 → 2");

    page.back();
    page.await("#state", "PAYING");
    page.back();
    page.await("[data-page]:not([hidden])", "Failing or overdue");

    // One search and one click lead from the customer's name to the same charge.
    page.type("#search-text", MARKUP + ENTER);
    page.await("#found .status", "charge fails");
    page.click("#found .status a");
    page.await("#timeline", "Call charge");
  }

  private static void photograph(Browser page, String name) throws IOException {
    assertEquals(360, page.photograph(name, 360, "dark"));
    assertEquals(1280, page.photograph(name, 1280, "light"));
  }
}
