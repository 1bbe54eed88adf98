package shop;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * All that a {@link Cart} knows. It is also the cart's row in a view, and the answer of the API.
 *
 * @param lines by product
 * @param checkouts how many have begun
 */
public record CartState(
    String id,
    String customer,
    Instant created,
    Map<String, Line> lines,
    int checkouts,
    Progress progress)
    implements CborSerializable {

  public enum Status {
    NONE,
    OPEN,
    RESERVING,
    RESERVED,
    PAYING,
    ORDERED
  }

  /**
   * @param cents the price of one, when the first was put into the cart
   */
  public record Line(int quantity, long cents) {}

  /**
   * @param awaited the items that have not answered the checkout; sorted, so that a stored answer
   *     has the order of the first
   * @param until the end of the last reservation
   * @param notice why the last checkout has failed, or empty
   */
  public record Progress(Status status, SortedSet<String> awaited, Instant until, String notice) {
    static Progress of(Status status, String notice) {
      return new Progress(status, new TreeSet<>(), Instant.EPOCH, notice);
    }

    static Progress awaiting(SortedSet<String> items, Instant until) {
      return new Progress(items.isEmpty() ? Status.RESERVED : Status.RESERVING, items, until, "");
    }
  }

  static CartState none(String id) {
    return new CartState(id, "", Instant.EPOCH, Map.of(), 0, Progress.of(Status.NONE, ""));
  }

  Status status() {
    return progress.status();
  }

  /** Returns the provider's name for the payment of the last checkout. */
  String payment() {
    return id + "/" + checkouts;
  }

  /** Returns the total. */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public long cents() {
    return lines.values().stream().mapToLong(line -> line.quantity() * line.cents()).sum();
  }

  /** In the dashboard, the role read sees only what this text has. So it has the total too. */
  @Override
  public String toString() {
    return "CartState[id=%s, customer=%s, created=%s, lines=%s, checkouts=%s, progress=%s, cents=%s]"
        .formatted(id, customer, created, lines, checkouts, progress, cents());
  }

  CartState after(Cart.Event event) {
    return switch (event) {
      case Cart.Created e ->
          new CartState(id, e.customer(), e.at(), lines, 0, Progress.of(Status.OPEN, ""));
      case Cart.LineSet e -> {
        Map<String, Line> changed = new TreeMap<>(lines);
        changed.put(e.sku(), e.line());
        changed.values().removeIf(line -> line.quantity() == 0);
        yield new CartState(
            id, customer, created, changed, checkouts, Progress.of(Status.OPEN, ""));
      }
      case Cart.CheckedOut e -> {
        Progress reserving = Progress.awaiting(new TreeSet<>(lines.keySet()), e.until());
        yield new CartState(id, customer, created, lines, checkouts + 1, reserving);
      }
      case Cart.LineReserved e -> {
        SortedSet<String> awaited = new TreeSet<>(progress.awaited());
        awaited.remove(e.sku());
        yield with(Progress.awaiting(awaited, progress.until()));
      }
      case Cart.Reopened e -> with(Progress.of(Status.OPEN, e.why()));
      case Cart.PaymentBegun _ -> with(Progress.of(Status.PAYING, ""));
      case Cart.PaymentAbandoned _ ->
          with(
              Progress.of(
                  Status.OPEN, "The provider does not answer. Any charge will be refunded."));
      case Cart.Ordered _ -> with(Progress.of(Status.ORDERED, ""));
    };
  }

  private CartState with(Progress next) {
    return new CartState(id, customer, created, lines, checkouts, next);
  }
}
