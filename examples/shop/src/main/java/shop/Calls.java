package shop;

import com.typesafe.config.Config;
import io.troupe.sharding.AskFailure;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.ReplicatedSharding;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.UUID;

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

  private Calls() {}

  /**
   * A charge has the key of its payment, which is the same if the customer pays again after a
   * restore. A payment is refunded only once under any key, and a new key gets past a stored 500.
   */
  static void serve(ReplicatedSharding sharding, Config settings) {
    String charges = settings.getString("provider") + "/charges";
    String refunds = settings.getString("provider") + "/refunds";
    String hook = settings.getString("web-hook");
    CallPolicy patient =
        CallPolicy.backoff(Duration.ofSeconds(1), Duration.ofMinutes(1))
            .timeout(Duration.ofSeconds(10));
    sharding.serve(
        CHARGE,
        (charge, key) ->
            Posts.post(charges, charge, charge.payment(), BodyHandlers.ofString())
                .thenApply(Calls::receiptOf),
        patient.giveUpAfter(settings.getDuration("payment-time")));
    sharding.serve(
        REFUND,
        (refund, key) -> Posts.send(refunds, refund, UUID.randomUUID().toString()),
        patient);
    sharding.serve(
        ORDER_HOOK,
        (order, key) -> Posts.send(hook, order, key),
        patient.giveUpAfter(Duration.ofHours(23)));
  }

  private static String receiptOf(HttpResponse<String> response) {
    if (response.statusCode() == 402) {
      throw new DurableCall.FinalFailure("Your card is declined.");
    } else if (response.statusCode() == 500) {
      throw new DurableCall.FinalFailure(AskFailure.Effect.UNKNOWN, "The provider has failed.");
    }
    Posts.check(response);
    return response.body();
  }
}
