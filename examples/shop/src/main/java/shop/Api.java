package shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.sharding.AskFailure;
import io.troupe.sharding.CommandComparison;
import io.troupe.sharding.KeyReusedException;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.ViewQuery;
import io.troupe.sharding.ViewRow;
import io.troupe.sharding.Views;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.StatusReply;
import shop.Http.Request;
import shop.Http.Response;

/**
 * The HTTP API of a node. Every POST has an {@code Idempotency-Key}, which becomes the key of its
 * ask. So a client may repeat it at any node: it counts once, and gets the first answer.
 */
final class Api implements Http.Routes {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int CARTS_ON_A_PAGE = 20;
  private static final int POPULAR_ITEMS = 3;
  private static final int MAX_TEXT = 100;
  private static final Pattern WITH_ID = Pattern.compile("(\\w+ /api/\\w+)/([\\w-]{1,40})(/\\w+)?");

  record Offer(String sku, String name, long cents, Item.Stock stock) {}

  /**
   * @param next the {@code after} of the next page, or null
   */
  record Carts(List<CartState> carts, String next) {}

  private final ReplicatedSharding sharding;
  private final Views views;

  Api(ActorSystem<?> system) {
    this.sharding = ReplicatedSharding.get(system);
    this.views = Views.get(system);
  }

  @Override
  public Response answer(Request request) throws IOException, InterruptedException {
    try {
      return route(request);
    } catch (ExecutionException | TimeoutException failed) {
      if (failed.getCause() instanceof StatusReply.ErrorMessage refusal) {
        return Response.error(409, refusal.getMessage());
      } else if (failed.getCause() instanceof KeyReusedException) {
        return Response.error(
            422, "An earlier request with this Idempotency-Key was handled, and differs.");
      }
      Node.LOG.warn("{} has no answer: {}", request.uri(), failed.toString());
      AskFailure failure = AskFailure.of(failed);
      return failure.repeat() == AskFailure.Repeat.NEVER
          ? Response.error(
              410, "The request was handled, but its answer is gone. Do not repeat it.")
          : Response.error(503, "The outcome is unknown. Repeat the request with the same key.");
    }
  }

  private Response route(Request request)
      throws IOException, InterruptedException, ExecutionException, TimeoutException {
    Matcher path = WITH_ID.matcher(request.route());
    boolean hasId = path.matches();
    String id = hasId ? path.group(2) : "";
    CompletionStage<?> answer =
        switch (hasId ? path.replaceFirst("$1/ID$3") : request.route()) {
          case "GET /api/items" -> items();
          case "GET /api/popular" -> popular();
          case "POST /api/items/ID/restock" -> restock(product(id), request);
          case "GET /api/carts" -> cartsOfCustomer(request);
          case "POST /api/carts" -> create(request);
          case "GET /api/carts/ID" ->
              sharding.entityRefFor(Cart.TYPE, id).<CartState>ask(Cart.Get::new, TIMEOUT);
          case "POST /api/carts/ID/items" -> add(id, request);
          case "POST /api/carts/ID/checkout" -> askOnce(id, request, Cart.CheckOut::new);
          case "POST /api/carts/ID/pay" -> pay(id, request);
          default -> null;
        };
    if (answer == null) {
      return Response.error(404, "There is no such route. See the README.");
    }
    Object value = answer.toCompletableFuture().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    return value instanceof CartState cart && cart.status() == CartState.Status.NONE
        ? Response.error(404, "There is no such cart.")
        : Response.ok(value);
  }

  private CompletionStage<List<Offer>> items() {
    return offers(Item.BY_SALES.all())
        .thenApply(all -> all.stream().sorted(Comparator.comparing(Offer::name)).toList());
  }

  private CompletionStage<List<Offer>> popular() {
    ViewQuery<Item.Stock> everSold = Item.BY_SALES.range(ViewKey.of(1), ViewKey.of(Long.MAX_VALUE));
    return offers(everSold.descending().limit(POPULAR_ITEMS));
  }

  private CompletionStage<List<Offer>> offers(ViewQuery<Item.Stock> query) {
    return views.read(query).thenApply(page -> page.rows().stream().map(Api::offer).toList());
  }

  private static Offer offer(ViewRow<Item.Stock> row) {
    Product product = product(row.entityId());
    return new Offer(product.sku(), product.name(), product.cents(), row.value());
  }

  private CompletionStage<Item.Stock> restock(Product product, Request request) throws IOException {
    int quantity = quantity(request.json(), 1, 1_000);
    return sharding
        .entityRefOnce(Item.TYPE, product.sku(), key(request), fingerprint(request))
        .ask(replyTo -> new Item.Restock(quantity, replyTo), TIMEOUT);
  }

  private CompletionStage<Carts> cartsOfCustomer(Request request) {
    String customer = text("the parameter customer", request.parameter("customer").orElse(null));
    ViewQuery<CartState> newest =
        Cart.BY_CUSTOMER.prefix(ViewKey.of(customer)).descending().limit(CARTS_ON_A_PAGE);
    return views
        .read(request.parameter("after").map(newest::after).orElse(newest))
        .thenApply(
            page ->
                new Carts(
                    page.rows().stream().map(ViewRow::value).toList(), page.next().orElse(null)));
  }

  /** The cart's id follows from the key, so that a repeat finds the same cart. */
  private CompletionStage<CartState> create(Request request) throws IOException {
    String customer = text("a customer", request.json().path("customer").textValue());
    String id = UUID.nameUUIDFromBytes(key(request).getBytes(UTF_8)).toString();
    return askOnce(id, request, replyTo -> new Cart.Create(customer, replyTo));
  }

  private CompletionStage<CartState> add(String id, Request request) throws IOException {
    JsonNode body = request.json();
    String sku = product(body.path("sku").textValue()).sku();
    int quantity = quantity(body, -99, 99);
    return askOnce(id, request, replyTo -> new Cart.Add(sku, quantity, replyTo));
  }

  private CompletionStage<CartState> pay(String id, Request request) throws IOException {
    String card = text("a card", request.json().path("card").textValue());
    return askOnce(id, request, replyTo -> new Cart.Pay(card, replyTo));
  }

  private CompletionStage<CartState> askOnce(
      String id,
      Request request,
      Function<ActorRef<StatusReply<CartState>>, Cart.Command> command) {
    return sharding
        .entityRefOnce(Cart.TYPE, id, key(request), fingerprint(request))
        .askWithStatus(command::apply, TIMEOUT);
  }

  /** A repeat has the same route and the same body. */
  private static CommandComparison fingerprint(Request request) {
    return CommandComparison.byFingerprint(
        request.route() + " " + new String(request.body(), UTF_8));
  }

  private static String key(Request request) {
    return text("the header Idempotency-Key", request.header("Idempotency-Key").orElse(null));
  }

  /** A text with half a surrogate pair has no UTF-8, and cannot be the key of a row. */
  private static String text(String what, String text) {
    if (text == null
        || text.isBlank()
        || text.length() > MAX_TEXT
        || !UTF_8.newEncoder().canEncode(text)) {
      throw new IllegalArgumentException("Give " + what + " of 1 to " + MAX_TEXT + " characters.");
    }
    return text;
  }

  private static int quantity(JsonNode body, int least, int most) {
    JsonNode quantity = body.path("quantity");
    if (!quantity.isInt() || quantity.intValue() < least || quantity.intValue() > most) {
      throw new IllegalArgumentException("Give a quantity from " + least + " to " + most + ".");
    }
    return quantity.intValue();
  }

  private static Product product(String sku) {
    return Product.find(sku)
        .orElseThrow(() -> new IllegalArgumentException("Give an sku that /api/items lists."));
  }
}
