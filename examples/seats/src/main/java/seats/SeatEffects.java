package seats;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.time.Duration;

final class SeatEffects {
  static final View<String> BY_CUSTOMER = View.of("seats-by-customer", String.class);

  static final DurableEffects<Seat.Command, Seat.Event, Seat.State> ALL =
      DurableEffects.ofEvents(Seat.TYPE, Seat.Event.class, Seat.State.class)
          .on(
              Seat.Held.class,
              (seat, held, out) ->
                  out.schedule("hold", Duration.ofSeconds(held.seconds()), new Seat.Expire()))
          .on(Seat.Sold.class, (seat, sold, out) -> out.cancel("hold"))
          .view(
              BY_CUSTOMER,
              (seat, rows) -> {
                if (!seat.equals(Seat.FREE)) {
                  rows.put(ViewKey.of(seat.customer()), seat.status());
                }
              });
}
