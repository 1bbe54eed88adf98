package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.base.Backoff;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sends, timers and asks of calls of one entity that are suspects: they have failed the entity,
 * or they waited beside a command of their class that did. The entity gets one suspect at a time,
 * behind all other messages, and gets no further message until that trial has ended. So a suspect
 * takes nothing with it when it throws. Guarded by the lock of its {@link Tickets}.
 *
 * <p>Untried suspects come first. Suspects that have thrown within {@link #LONGEST_REST_NANOS}
 * share one retry, whose pause doubles; the attempts of the others hear their own last exception.
 * So the sender's pauses still decide how late a retry can be. Suspects are only in memory: the
 * next leader learns them anew.
 */
final class Trials {
  /**
   * A suspect that has thrown so long ago is tried at its next attempt, however the others fare.
   */
  private static final long LONGEST_REST_NANOS = Duration.ofSeconds(20).toNanos();

  /** Half of a sender's pauses, so that an entity's only suspect is tried at each attempt. */
  private static final Backoff RESTS =
      new Backoff(Duration.ofMillis(100), Duration.ofNanos(LONGEST_REST_NANOS));

  /** The longest time for which messages wait for a trial. */
  private static final long LONGEST_TRIAL_NANOS = Duration.ofSeconds(5).toNanos();

  /** After so long, an entity that has thrown has stopped, or its supervisor keeps its messages. */
  private static final long FALL_NANOS = Duration.ofSeconds(1).toNanos();

  /** A sender's pause is shorter. A suspect without an attempt for so long was dropped. */
  static final long MEMORY_NANOS = Duration.ofSeconds(90).toNanos();

  /** The ask of a call is also remembered for the pause of its policy, up to this time. */
  private static final Duration LONGEST_PAUSE = Duration.ofDays(1);

  private static final class Suspect {
    private final KeyedAnswer why;
    private final boolean hasThrown;
    private final long sinceNanos;
    private final long memoryNanos;
    private long attemptNanos;

    private Suspect(Ticket ticket, KeyedAnswer why, boolean hasThrown, long nowNanos) {
      this.memoryNanos =
          MEMORY_NANOS
              + TimeUnit.MILLISECONDS.toNanos(
                  Math.min(ticket.keyed.keying().getPauseMillis(), LONGEST_PAUSE.toMillis()));
      this.why = why;
      this.hasThrown = hasThrown;
      this.sinceNanos = nowNanos;
      this.attemptNanos = nowNanos;
    }
  }

  private final LongSupplier clock;
  private final Map<CommandKey, Suspect> suspects = new HashMap<>();
  private final Map<Ticket, Suspect> waiting = new LinkedHashMap<>();
  private @Nullable Ticket onTrial;
  private long threwNanos;

  /** Whether the entity has thrown, and has neither stopped nor restarted since. */
  private boolean isFalling;

  /** The retries in a row that have thrown. */
  private int failedRetries;

  /** Whether the last retry has succeeded, so that the cause may be gone for all. */
  private boolean hasRecovered;

  Trials(LongSupplier clock) {
    this.clock = clock;
  }

  int size() {
    return suspects.size();
  }

  /** Returns what an attempt hears while its command is not tried; empty if that is no suspect. */
  Optional<KeyedAnswer> causeOf(Ticket ticket) {
    return Optional.ofNullable(suspects.get(ticket.key())).map(it -> it.why);
  }

  /** Notes a command that may throw, as one of its class has. */
  void suspect(Ticket ticket, KeyedAnswer why) {
    suspects.put(ticket.key(), new Suspect(ticket, why, false, clock.getAsLong()));
  }

  /** Notes a command that has failed the entity. Returns the retries that are now too early. */
  List<Ticket> threw(Ticket ticket, KeyedAnswer why) {
    threwNanos = clock.getAsLong();
    isFalling = true;
    Suspect before = suspects.put(ticket.key(), new Suspect(ticket, why, true, threwNanos));
    hasRecovered = false;
    if (before != null && before.hasThrown) {
      failedRetries++;
    }
    return waiting.entrySet().stream()
        .filter(it -> isResting(it.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The handler has had a command without throwing, or the command is gone. */
  void acquit(Ticket ticket) {
    Suspect suspect = suspects.remove(ticket.key());
    if (suspect != null && suspect.hasThrown) {
      failedRetries = 0;
      hasRecovered = true;
    }
    leave(ticket);
  }

  private boolean isResting(Suspect suspect) {
    return suspect.hasThrown && clock.getAsLong() - suspect.sinceNanos < LONGEST_REST_NANOS;
  }

  /**
   * Takes the new ticket of a suspect. Returns whether it waits for a trial. Suspects that have
   * thrown lately share one retry, whose pause grows.
   */
  boolean add(Ticket ticket) {
    Suspect suspect = Objects.requireNonNull(suspects.get(ticket.key()));
    suspect.attemptNanos = clock.getAsLong();
    boolean isRetryDue =
        onTrial == null
            && waiting.isEmpty()
            && clock.getAsLong() - threwNanos >= RESTS.pause(failedRetries).toNanos();
    if (isResting(suspect) && !hasRecovered && !isRetryDue) {
      return false;
    }
    waiting.put(ticket, suspect);
    return true;
  }

  /** Returns whether a ticket waits for its command's first trial. */
  boolean isUntried(Ticket ticket) {
    Suspect suspect = waiting.get(ticket);
    return suspect != null && !suspect.hasThrown;
  }

  /** Returns whether a ticket was on trial. It then waits again, as the entity has lost it. */
  boolean putBack(Ticket ticket) {
    if (!ticket.equals(onTrial)) {
      return false;
    }
    onTrial = null;
    waiting.put(ticket, Objects.requireNonNull(suspects.get(ticket.key())));
    return true;
  }

  void leave(Ticket ticket) {
    waiting.remove(ticket);
    if (ticket.equals(onTrial)) {
      onTrial = null;
    }
  }

  boolean hasNext() {
    return onTrial == null && !waiting.isEmpty() && !isFalling();
  }

  /** Begins a trial: of an untried command, or else of the one that has waited longest. */
  Optional<Ticket> next() {
    if (!hasNext()) {
      return Optional.empty();
    }
    long now = clock.getAsLong();
    Comparator<Suspect> order =
        Comparator.comparing((Suspect it) -> it.hasThrown)
            .thenComparingLong(it -> it.sinceNanos - now);
    onTrial = Collections.min(waiting.entrySet(), Map.Entry.comparingByValue(order)).getKey();
    waiting.remove(onTrial);
    return Optional.of(onTrial);
  }

  private boolean isFalling() {
    return isFalling && clock.getAsLong() - threwNanos < FALL_NANOS;
  }

  /** The entity's actor has stopped or restarted. */
  void fallen() {
    isFalling = false;
  }

  /** Returns whether a message that the entity got now might be lost with a suspect. */
  boolean endangersMessages() {
    return isFalling()
        || (onTrial != null
            && onTrial.envelope().filter(it -> it.ageNanos() < LONGEST_TRIAL_NANOS).isPresent());
  }

  /** Forgets the suspects that have neither a ticket nor attempts. */
  void expire(Predicate<CommandKey> hasTicket) {
    long now = clock.getAsLong();
    suspects
        .entrySet()
        .removeIf(it ->
            now - it.getValue().attemptNanos > it.getValue().memoryNanos
                && !hasTicket.test(it.getKey()));
  }
}
