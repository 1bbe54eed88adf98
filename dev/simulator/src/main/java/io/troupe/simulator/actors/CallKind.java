package io.troupe.simulator.actors;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import java.time.Duration;

/** The kinds of call that a {@link Ledger} makes. */
enum CallKind {
  /** Is never given up by its policy. */
  CHARGE,
  /** Is given up within seconds. */
  RESERVE,
  /** Has no {@code onResult}. */
  MAIL,
  /** Adds a line to the book of another entity. */
  ASK,
  /** Reads another entity. */
  READ;

  static final Duration TIMEOUT = Duration.ofSeconds(3);
  static final int AT_ONCE = 3;

  DurableCall<String, String> call() {
    return DurableCall.of(name(), String.class, String.class);
  }

  CallPolicy policy() {
    CallPolicy policy =
        CallPolicy.backoff(Duration.ofMillis(200), Duration.ofSeconds(4))
            .timeout(TIMEOUT)
            .atOnce(AT_ONCE);
    return switch (this) {
      case RESERVE -> policy.giveUpAfter(Duration.ofSeconds(6));
      case ASK -> policy.giveUpAfter(Duration.ofMinutes(15)); // within store.conf's retention
      case CHARGE, MAIL, READ -> policy;
    };
  }

  /** Returns a request. Some are too large for the queues, which then read them for an attempt. */
  static String requestOf(long number) {
    return number + " ".repeat(number % 5 == 0 ? 600 : 0);
  }

  static long numberOf(String request) {
    return Long.parseLong(request.strip());
  }
}
