package io.troupe.simulator.actors;

import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.actors.CallBook.Entry;
import io.troupe.simulator.actors.CallLine.Verb;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Compares the books of all {@link Ledger}s with what was seen of their calls, once no call waits.
 *
 * @param books by the persistence ids of their entities
 * @param erased the ids whose books may have lost their beginning
 * @param mayForgetKeys whether a wrong clock may have ended the key of an ask that still waited
 */
record CallAudit(
    Map<String, CallBook> books,
    List<String> erased,
    boolean mayForgetKeys,
    Consumer<CallCase> counter) {

  void check(Collection<CallRecord> calls) {
    books.forEach(this::checkCommands);
    for (CallRecord call : calls) {
      Entry entry = Objects.requireNonNull(books.get(call.caller)).entries().get(call.number);
      if (entry != null) {
        checkStored(call, entry);
      } else if (!erased.contains(call.caller)) {
        require(call.attempts == call.attemptsBeforeRestore, "I80", call + " is made, not stored");
        require(asksOf(call).isEmpty(), "I84", call + " has counted, and is not stored");
        counter.accept(CallCase.CALL_NOT_STORED);
      }
      if (call.kind == CallKind.ASK) {
        checkAsk(call);
      }
    }
  }

  /** Each call and timer has ended once: by its command, or by a cancellation. */
  private void checkCommands(String id, CallBook book) {
    require(book.unawaited().isEmpty(), "I82", id + " has not awaited " + book.unawaited());
    for (Entry entry : book.entries().values()) {
      require(
          entry.end != null || entry.start.text().equals(CallKind.MAIL.name()),
          "I82",
          id + " has got no command for " + entry.start);
      if (entry.start.verb() == Verb.SCHEDULE
          && entry.end != null
          && entry.end.verb() == Verb.CALL) {
        counter.accept(CallCase.CALL_REPLACED_TIMER);
      }
    }
  }

  private void checkStored(CallRecord call, Entry entry) {
    CallLine end = entry.end;
    if (end == null) {
      require(
          call.isAnswered || entry.isGivenUp || call.isFailedByOperator,
          "I80",
          call + " has ended without an answer");
      counter.accept(CallCase.ENDED_WITHOUT_OUTCOME);
    } else if (end.verb() == Verb.RESULT) {
      checkResult(call, end.text());
      counter.accept(entry.isGivenUp ? CallCase.RESULT_AFTER_GIVING_UP : CallCase.RESULT_TAKEN);
    } else if (end.verb() == Verb.FAILURE && end.text().equals("UNKNOWN")) {
      require(
          entry.isGivenUp || call.isFailedByOperator || call.hasFailedAfterEnd,
          "I80",
          call + " is given up too soon");
      counter.accept(entry.isGivenUp ? CallCase.GIVEN_UP_BY_NAME : CallCase.GIVEN_UP_BY_POLICY);
    } else if (end.verb() == Verb.FAILURE && end.text().equals("YES")) {
      require(
          CallWorkload.repliesLate(call.number) && !asksOf(call).isEmpty(),
          "I83",
          call + " has not lost a late reply, and has ended with " + end);
      counter.accept(CallCase.ASK_COUNTED_WITHOUT_REPLY);
    } else if (end.verb() == Verb.FAILURE) {
      require(
          end.text().equals("NO") && call.isDeclined && call.isAnswered,
          "I83",
          call + " was not declined, and has ended with " + end);
      counter.accept(CallCase.CALL_DECLINED);
    } else if (end.verb() != Verb.CANCEL) {
      counter.accept(
          end.verb() == Verb.CALL ? CallCase.CALL_REPLACED_CALL : CallCase.TIMER_REPLACED_CALL);
    } else if (call.attempts > 0) {
      counter.accept(CallCase.CANCELLED_AFTER_AN_ATTEMPT);
    }
  }

  private void checkResult(CallRecord call, String result) {
    require(call.results.contains(result), "I83", "nobody has given " + result + " for " + call);
    if (call.kind == CallKind.ASK) {
      require(
          asksOf(call).contains(result),
          "I84",
          "%s has the result %s, and its receiver has %s".formatted(call, result, asksOf(call)));
      counter.accept(call.attempts > 1 ? CallCase.ASK_REPEATED : CallCase.ASK_COUNTED);
    } else if (call.kind == CallKind.READ) {
      counter.accept(CallCase.READ_ANSWERED);
    }
  }

  private void checkAsk(CallRecord call) {
    List<String> replies = asksOf(call);
    require(replies.size() <= 1 || mayForgetKeys, "I84", call + " has counted as " + replies);
  }

  /** Returns the replies that were stored for an ask. */
  private List<String> asksOf(CallRecord call) {
    return books.values().stream()
        .flatMap(book -> book.asks().stream())
        .filter(line -> line.number() == call.number)
        .map(CallLine::text)
        .toList();
  }

  private static void require(boolean holds, String invariant, String otherwise) {
    if (!holds) {
      throw new InvariantViolation(invariant, otherwise);
    }
  }
}
