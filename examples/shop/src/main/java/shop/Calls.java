package shop;

import com.typesafe.config.Config;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.ReplicatedSharding;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The shop's calls to other systems. A {@link Cart} makes them, and Troupe repeats them. */
final class Calls {
  /** Its result is the provider's receipt. */
  static final DurableCall<Charge, String> CHARGE =
      DurableCall.of("charge", Charge.class, String.class);

  /** The provider refunds the payment if it was charged, and refuses it from then on. */
  static final DurableCall<Refund, Void> REFUND =
      DurableCall.of("refund", Refund.class, Void.class);

  static final DurableCall<Cart.Ordered, Void> ORDER_HOOK =
      DurableCall.of("order-hook", Cart.Ordered.class, Void.class);

  record Charge(String payment, String card, long cents) implements CborSerializable {}

  record Refund(String payment) implements CborSerializable {}

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private Calls() {}

  /** Only a charge is ever given up, as a customer waits for it. */
  static void serve(ReplicatedSharding sharding, Config settings) {
    URI charges = URI.create(settings.getString("provider") + "/charges");
    URI refunds = URI.create(settings.getString("provider") + "/refunds");
    URI hook = URI.create(settings.getString("web-hook"));
    CallPolicy patient = CallPolicy.backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    sharding.serve(
        CHARGE,
        (charge, key) -> post(charges, charge, key).thenApply(Calls::receiptOf),
        patient.giveUpAfter(settings.getDuration("payment-time")));
    sharding.serve(
        REFUND, (refund, key) -> post(refunds, refund, key).thenAccept(Calls::check), patient);
    sharding.serve(
        ORDER_HOOK, (order, key) -> post(hook, order, key).thenAccept(Calls::check), patient);
  }

  private static CompletionStage<HttpResponse<String>> post(URI uri, Object body, String key)
      throws IOException {
    return HTTP.sendAsync(
        HttpRequest.newBuilder(uri)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", key)
            .POST(BodyPublishers.ofByteArray(Http.JSON.writeValueAsBytes(body)))
            .build(),
        BodyHandlers.ofString());
  }

  private static String receiptOf(HttpResponse<String> response) {
    if (response.statusCode() == 402) {
      throw new DurableCall.FinalFailure("Your card is declined.");
    }
    check(response);
    return response.body();
  }

  private static void check(HttpResponse<String> response) {
    if (response.statusCode() / 100 != 2) {
      String why = response.uri() + " answers " + response.statusCode();
      Optional<String> seconds =
          response.headers().firstValue("Retry-After").filter(it -> it.matches("\\d{1,5}"));
      throw seconds.isPresent()
          ? new DurableCall.RetryAfter(Duration.ofSeconds(Long.parseLong(seconds.get())), why)
          : new IllegalStateException(why);
    }
  }
}
