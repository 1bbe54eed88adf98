package io.troupe.simulator.actors;

import io.troupe.simulator.actors.Booking.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The transfers of a {@link Ledger}: all commands that have taken effect, in their order. A
 * withdrawal sends an offer, which returns as a refund unless it is accepted in time.
 */
record Book(List<Booking> lines) {
  static final Book EMPTY = new Book(List.of());
  static final long OPENING_CENTS = 300;

  Book {
    lines = List.copyOf(lines);
  }

  /** Returns the book as it was when it had so many lines. */
  Book upTo(int size) {
    return new Book(lines.subList(0, size));
  }

  Booking last() {
    return lines.get(lines.size() - 1);
  }

  long balance() {
    long balance = OPENING_CENTS;
    for (Booking line : lines) {
      if (line.kind() == Kind.WITHDRAW) {
        balance -= line.cents();
      } else if (line.kind() == Kind.ACCEPT || line.kind() == Kind.REFUND) {
        balance += line.cents();
      }
    }
    return balance;
  }

  /** Returns the command of the timer that waits for a transfer which was offered here. */
  Optional<Booking> timerOf(long transfer) {
    for (int place = lines.size() - 1; place >= 0; place--) {
      Booking line = lines.get(place);
      if (line.transfer() == transfer && line.kind().setsTimer()) {
        return Optional.of(
            new Booking(Kind.EXPIRE, place, transfer, line.peer(), line.cents(), line.millis()));
      } else if (line.transfer() == transfer
          && (line.kind() == Kind.ACCEPT || line.kind() == Kind.EXPIRE)) {
        break;
      }
    }
    return Optional.empty();
  }

  /** Only requests are refused. A send or a timer that comes twice is in the book twice. */
  boolean refuses(Booking command) {
    return command.kind() == Kind.WITHDRAW
        ? command.cents() > balance()
        : command.kind().isRequest() && timerOf(command.transfer()).isEmpty();
  }

  /** Returns the sends that follow from the last line. They go to its peer. */
  List<Booking> sendsOfLast(String self) {
    Booking last = last();
    long number =
        lines.subList(0, lines.size() - 1).stream()
            .filter(line -> line.peer().equals(last.peer()))
            .mapToLong(line -> sendsOf(line).size())
            .sum();
    List<Booking> sends = new ArrayList<>();
    for (Kind kind : sendsOf(last)) {
      sends.add(new Booking(kind, ++number, last.transfer(), self, last.cents(), last.millis()));
    }
    return sends;
  }

  private static List<Kind> sendsOf(Booking line) {
    return switch (line.kind()) {
      case WITHDRAW -> line.cents() % 3 == 0 ? List.of(Kind.OFFER, Kind.NOTE) : List.of(Kind.OFFER);
      case EXPIRE -> List.of(Kind.REFUND);
      default -> List.of();
    };
  }

  static Book parse(List<String> lines) {
    return new Book(lines.stream().map(Booking::parse).toList());
  }
}
