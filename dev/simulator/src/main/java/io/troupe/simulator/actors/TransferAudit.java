package io.troupe.simulator.actors;

import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.actors.Booking.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Checks the books of all accounts against each other, once no send or timer waits. */
record TransferAudit(
    Map<String, Book> books, Consumer<TransferCase> counter, BiConsumer<String, String> fail) {

  /** Checks a line as soon as it is stored. */
  static void checkLast(String account, Book book, BiConsumer<String, String> fail) {
    Booking line = book.last();
    Book before = book.upTo(book.lines().size() - 1);
    Stream<Booking> earlier = before.lines().stream();
    String finding = account + " stores " + line + " as its line " + before.lines().size();
    if (line.kind().isSend()
        && earlier.filter(it -> it.kind().isSend() && it.peer().equals(line.peer())).count()
            != line.number() - 1) {
      fail.accept("I40", finding);
    } else if (line.kind().isRequest()
        && earlier.anyMatch(it -> it.kind().isRequest() && it.number() == line.number())) {
      fail.accept("I39", finding);
    } else if (line.kind() == Kind.EXPIRE
        && !before.timerOf(line.transfer()).equals(Optional.of(line))) {
      fail.accept("I41", finding);
    }
  }

  void check() {
    books.forEach(this::checkTimers);
    books.forEach((sender, book) -> books.forEach((to, its) -> checkSends(sender, book, to, its)));
    long cents = books.values().stream().mapToLong(Book::balance).sum();
    if (cents != books.size() * Book.OPENING_CENTS) {
      throw new InvariantViolation("I42", "the accounts have " + cents + " cents: " + books);
    }
  }

  /**
   * I41: the command of a timer takes effect exactly if the timer was not cancelled or replaced.
   */
  private void checkTimers(String account, Book book) {
    for (int place = 0; place < book.lines().size(); place++) {
      Booking line = book.lines().get(place);
      checkLast(account, book.upTo(place + 1), fail);
      if (line.kind().setsTimer() && book.timerOf(line.transfer()).isPresent()) {
        throw new InvariantViolation("I41", "the timer of " + line + " at " + account + " is lost");
      }
      switch (line.kind()) {
        case EXPIRE -> counter.accept(TransferCase.TIMER_FIRED);
        case ACCEPT -> counter.accept(TransferCase.TIMER_CANCELLED);
        case EXTEND -> counter.accept(TransferCase.TIMER_REPLACED);
        case OFFER, NOTE, REFUND -> counter.accept(TransferCase.SEND_TOOK_EFFECT);
        default -> {}
      }
    }
  }

  /** I40: the receiver has got the sends of the sender's lines, each once and in their order. */
  private static void checkSends(String sender, Book senders, String receiver, Book receivers) {
    List<Booking> sent = new ArrayList<>();
    for (int size = 1; size <= senders.lines().size(); size++) {
      if (senders.lines().get(size - 1).peer().equals(receiver)) {
        senders.upTo(size).sendsOfLast(sender).forEach(send -> sent.add(send.withMillis(0)));
      }
    }
    List<Booking> got =
        receivers.lines().stream()
            .filter(line -> line.kind().isSend() && line.peer().equals(sender))
            .map(line -> line.withMillis(0))
            .toList();
    if (!sent.equals(got)) {
      throw new InvariantViolation(
          "I40", "%s has sent %s, and %s has got %s".formatted(sender, sent, receiver, got));
    }
  }
}
