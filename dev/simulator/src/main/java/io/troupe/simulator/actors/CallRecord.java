package io.troupe.simulator.actors;

import java.util.HashSet;
import java.util.Set;

/** A call that an entity has tried to store, and all that was seen of it from outside the store. */
final class CallRecord {
  static final long NEVER = Long.MAX_VALUE;

  final long number;
  final CallKind kind;

  /** The persistence id of its entity. */
  final String caller;

  /** The chain of its causes. Another call has the same only after a restore. */
  final String origin;

  /** The time of day from which its policy gives it up. */
  final long endMillis;

  /** The results that were given for it. */
  final Set<String> results = new HashSet<>();

  int attempts;
  int attemptsBeforeRestore;

  /** The attempts that the provider has not answered yet, and will answer. */
  int attemptsAtProvider;

  boolean hasActed;
  boolean isDeclined;
  boolean isFailedByOperator;

  /** Whether the provider has answered with a result or with a final failure. */
  boolean isAnswered;

  /** Whether its entity has handled a failure after some node's clock had reached the end. */
  boolean hasFailedAfterEnd;

  /**
   * The virtual time at which its entity has learnt that an outcome or a cancellation is stored.
   */
  long endedNanos = NEVER;

  CallRecord(long number, CallKind kind, String caller, String origin, long nowMillis) {
    this.origin = origin;
    this.number = number;
    this.kind = kind;
    this.caller = caller;
    this.endMillis = kind.policy().giveUpAfter().map(it -> nowMillis + it.toMillis()).orElse(NEVER);
  }

  @Override
  public String toString() {
    return "the call %s %d of %s".formatted(kind, number, caller);
  }
}
