package io.troupe.app.bank;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.troupe.app.bank.AccountEvent.Credited;
import io.troupe.app.bank.AccountEvent.Delivered;
import io.troupe.app.bank.AccountEvent.Deposited;
import io.troupe.app.bank.AccountEvent.PaidIn;
import io.troupe.app.bank.AccountEvent.PaidOut;
import io.troupe.app.bank.AccountEvent.Released;
import io.troupe.app.bank.AccountEvent.Withdrawn;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** An account's state, which follows from its events. Snapshots name this class and its fields. */
final class Book implements CborSerializable {
  @JsonProperty private long balance;
  @JsonProperty private final Map<String, Entry> underway = new LinkedHashMap<>();

  /** The ids that earlier releases have taken. Troupe has no keys for them. */
  @JsonProperty("entries")
  private final Map<String, Entry> oldEntries = new HashMap<>();

  /**
   * One movement of money.
   *
   * @param to empty if the money came to this account
   */
  record Entry(String to, long amount) {}

  long balance() {
    return balance;
  }

  /** Transfers that the other account has not confirmed yet, by id, oldest first. */
  Map<String, Entry> underway() {
    return underway;
  }

  /** Returns the entry that an earlier release has made with this id, or none. */
  Optional<Entry> oldEntry(String id) {
    return Optional.ofNullable(oldEntries.get(id));
  }

  Book with(AccountEvent event) {
    switch (event) {
      case PaidIn paid -> balance += paid.amount();
      case Credited credited -> balance += credited.amount();
      case PaidOut paid -> {
        balance -= paid.amount();
        underway.put(paid.id(), new Entry(paid.to(), paid.amount()));
      }
      case Released _ -> {}
      case Delivered(String id) -> underway.remove(id);
      case Deposited(String id, long amount) -> {
        oldEntries.put(id, new Entry("", amount));
        return with(new PaidIn(id, amount));
      }
      case Withdrawn(String id, String to, long amount) -> {
        oldEntries.put(id, new Entry(to, amount));
        return with(new PaidOut(id, to, amount, 0));
      }
    }
    return this;
  }
}
