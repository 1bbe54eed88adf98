package seats;

import static io.troupe.sharding.CommandComparison.byFingerprint;

import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

record BoxOffice(ActorSystem<?> system) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  static void startSeats(ActorSystem<?> system) {
    ReplicatedSharding.get(system)
        .init(Entity.of(Seat.TYPE, it -> new Seat(it.getEntityId())), SeatEffects.ALL);
  }

  CompletionStage<String> hold(String key, String seat, String customer, int seconds) {
    return ReplicatedSharding.get(system)
        .entityRefOnce(Seat.TYPE, seat, key, byFingerprint("hold " + seconds + " " + customer))
        .askWithStatus(replyTo -> new Seat.Hold(customer, seconds, replyTo), TIMEOUT);
  }

  CompletionStage<String> buy(String key, String seat, String customer) {
    return ReplicatedSharding.get(system)
        .entityRefOnce(Seat.TYPE, seat, key, byFingerprint("buy " + customer))
        .askWithStatus(replyTo -> new Seat.Buy(customer, replyTo), TIMEOUT);
  }

  /** Returns the customer's first 100 seats. */
  CompletionStage<List<String>> seatsOf(String customer) {
    return Views.get(system)
        .read(SeatEffects.BY_CUSTOMER.key(ViewKey.of(customer)))
        .thenApply(
            page -> page.rows().stream().map(it -> it.entityId() + " " + it.value()).toList());
  }
}
