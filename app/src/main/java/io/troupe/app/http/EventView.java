package io.troupe.app.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.troupe.app.bank.AccountEvent;
import io.troupe.app.bank.AccountEvent.Credited;
import io.troupe.app.bank.AccountEvent.Deposited;
import io.troupe.app.bank.AccountEvent.PaidIn;
import io.troupe.app.bank.AccountEvent.PaidOut;
import io.troupe.app.bank.AccountEvent.Released;
import io.troupe.app.bank.AccountEvent.Withdrawn;

/**
 * One event in the answer to {@code GET /accounts/{account}/history}.
 *
 * @param event deposited, withdrawn, released or delivered
 * @param to the account that the money went to, or nothing
 * @param amount 0 where no money moved
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record EventView(
    @JsonProperty("event") String event,
    @JsonProperty("id") String id,
    @JsonProperty("to") String to,
    @JsonProperty("amount") @JsonInclude(JsonInclude.Include.NON_DEFAULT) long amount) {

  static EventView of(AccountEvent event) {
    return switch (event) {
      case PaidIn paid -> new EventView("deposited", paid.id(), "", paid.amount());
      case PaidOut paid -> new EventView("withdrawn", paid.id(), paid.to(), paid.amount());
      case Released released -> new EventView("released", released.id(), released.to(), 0);
      case Credited credit ->
          new EventView("deposited", credit.from() + "/" + credit.id(), "", credit.amount());
      case Deposited deposited ->
          new EventView("deposited", deposited.id(), "", deposited.amount());
      case Withdrawn withdrawn ->
          new EventView("withdrawn", withdrawn.id(), withdrawn.to(), withdrawn.amount());
      default -> new EventView("delivered", event.id(), "", 0);
    };
  }
}
