package io.troupe.simulator.actors;

import io.troupe.simulator.actors.Booking.Kind;
import io.troupe.simulator.actors.Chapter.Whim;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Follows the commands that accounts handle, to count the races that a run has met (L4). */
final class HandledCommands {
  private record Name(String account, Kind kind, long number, String peer) {
    private Name(String account, Booking command) {
      this(account, command.kind(), command.number(), command.peer());
    }
  }

  private final Consumer<TransferCase> counter;

  /** The process that has begun to write each line, until its account learns that it is stored. */
  private final Map<Name, NodeProcess> writing = new HashMap<>();

  private final Set<Name> stashed = new HashSet<>();

  HandledCommands(Consumer<TransferCase> counter) {
    this.counter = counter;
  }

  void begins(String account, Book book, Booking command, Whim whim, NodeProcess host) {
    Name name = new Name(account, command);
    if (whim == Whim.STASH) {
      stashed.add(name);
    }
    if (whim == Whim.STASH || whim == Whim.THROW || book.refuses(command)) {
      return;
    }
    stashed.remove(name);
    NodeProcess earlier = writing.put(name, host);
    if (earlier != null) {
      counter.accept(
          earlier.isOver() || earlier.equals(host)
              ? TransferCase.HANDLED_AGAIN_AFTER_LOST_WRITE
              : TransferCase.OLD_LEADERS_WRITE_OVERTAKEN);
    }
    if ((command.kind() == Kind.ACCEPT || command.kind() == Kind.EXTEND)
        && stashed.contains(new Name(account, book.timerOf(command.transfer()).orElseThrow()))) {
      counter.accept(TransferCase.TIMER_CANCELLED_ON_ITS_WAY);
    }
  }

  void stored(String account, Booking line) {
    writing.remove(new Name(account, line));
  }

  /** Counts the lines that are stored although their account, in a live process, never heard so. */
  void compareWith(Map<String, Book> books) {
    books.forEach((account, book) ->
        book.lines().stream()
            .map(line -> writing.get(new Name(account, line)))
            .filter(host -> host != null && !host.isOver())
            .forEach(host -> counter.accept(TransferCase.COMMIT_SEEN_AS_FAILURE)));
    writing.clear();
  }
}
