package shop.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import shop.Http.Response;

/**
 * A payment provider without money. It charges every card but the one called "declined". For the
 * card "faulty" it answers 500 after the charge, and also in place of the first refund.
 */
public final class Provider extends OtherSystem {
  /**
   * @param state "charged", "declined" or "refunded"
   */
  public record Charge(String payment, long cents, String state) {}

  /** By receipt: like a real provider, this one charges a payment again under another key. */
  private final Map<String, Charge> charges = latest();

  private final Map<String, Boolean> refunded = latest();
  private final Map<String, Boolean> faulty = latest();

  @Override
  Response work(String path, JsonNode body) throws IOException {
    String payment = body.path("payment").asText();
    if (path.endsWith("/refunds")) {
      if (faulty.remove(payment) != null) {
        return Response.error(500, "Something has gone wrong.");
      }
      refunded.put(payment, true);
      charges.replaceAll(
          (any, it) ->
              it.payment().equals(payment) && it.state().equals("charged")
                  ? new Charge(payment, it.cents(), "refunded")
                  : it);
      return Response.ok(Map.of());
    }
    // A slow request for a charge may come after its refund.
    boolean isDeclined =
        body.path("card").asText().equals("declined") || refunded.containsKey(payment);
    String receipt = UUID.randomUUID().toString();
    charges.put(
        receipt,
        new Charge(payment, body.path("cents").asLong(), isDeclined ? "declined" : "charged"));
    if (body.path("card").asText().equals("faulty")) {
      faulty.put(payment, true);
      return Response.error(500, "Something has gone wrong.");
    }
    return isDeclined
        ? Response.error(402, "The card is declined.")
        : new Response(200, "text/plain", receipt.getBytes(UTF_8));
  }

  /** Returns the charges, the newest first. */
  public synchronized List<Charge> charges() {
    return newestFirst(charges);
  }
}
