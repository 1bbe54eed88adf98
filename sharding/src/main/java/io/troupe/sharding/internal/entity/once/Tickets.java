package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.common.RowLimits;
import io.troupe.sharding.internal.entity.once.Ticket.Envelope;
import io.troupe.sharding.internal.entity.once.Ticket.Stage;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.KeyState;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The open keys of one host. They let an entity get each command with a key once, and only if the
 * key has no receipt. Safety does not rest on them: the shard refuses a second write with a key.
 * They make that rare, as it stops the entity.
 *
 * <p>The host, its entities and the plugins call this. No method blocks or runs users' code.
 * Thread-safe.
 */
public final class Tickets {
  /** After so many stops in a row without a command handled, an entity's asks fail. */
  static final int MAX_FRUITLESS_STOPS = 5;

  private static final KeyedAnswer STASHED = KeyedAnswer.failed("the entity has stashed it");

  /** The open keys of one entity, in the order in which their commands came. */
  private static final class OfEntity {
    private final Map<CommandKey, Ticket> open = new LinkedHashMap<>(4);

    /** While set, the entity gets none of these commands, so that they keep their order. */
    private boolean awaitsResend;

    private int fruitlessStops;
    private @Nullable Arrivals arrivals;
  }

  private final LongSupplier clock;
  private final int maxCommands;
  private final Consumer<String> askForResend;
  private final Map<String, OfEntity> entities = new HashMap<>();
  private int commands;

  /**
   * Makes the tickets of a host that has just started.
   *
   * @param maxCommands that may wait, repeats included
   * @param askForResend has the host call {@link #resend} for an entity, on the host's thread
   */
  public Tickets(LongSupplier clock, int maxCommands, Consumer<String> askForResend) {
    this.clock = clock;
    this.maxCommands = maxCommands;
    this.askForResend = askForResend;
  }

  // The host's side.

  public synchronized boolean isEmpty() {
    return entities.isEmpty();
  }

  /**
   * Takes a message whose content is {@link Keyed}. Returns whether it has a ticket of its own, and
   * goes on to its entity now.
   */
  public synchronized boolean admit(ToHost sent) {
    Keyed keyed = Ticket.keyedIn(sent);
    if (commands >= maxCommands) {
      if (!keyed.keying().getIsReminder()) {
        KeyedAnswer.interrupted("troupe.sharding.entities.max-held-messages are waiting already")
            .sendFor(sent.message());
      }
      return false;
    }
    OfEntity entity = entities.computeIfAbsent(sent.message().entityId(), id -> new OfEntity());
    Ticket ticket = entity.open.get(keyed.keying().getKey());
    if (ticket == null) {
      Ticket opened = new Ticket(sent, clock.getAsLong());
      entity.open.put(opened.key(), opened);
      commands++;
      if (keyed.isDelivery() && entity.arrivals == null) {
        entity.arrivals = new Arrivals();
      }
      return !keyed.isDelivery() || Objects.requireNonNull(entity.arrivals).add(opened);
    } else if (ticket.stage == Stage.STORED) {
      Ticket.answer(ticket.receipt, sent).sendFor(sent.message());
    } else if (ticket.isStashed && keyed.isDelivery()) {
      STASHED.sendFor(sent.message());
    } else if (!ticket.isOf(sent)) {
      ticket.repeats.add(sent);
      commands++;
    }
    return false;
  }

  @SuppressWarnings("ReferenceEquality") // an equal copy may have a later ticket
  private @Nullable Ticket waiting(ToHost sent) {
    OfEntity entity = entities.get(sent.message().entityId());
    Ticket ticket = entity == null ? null : entity.open.get(Ticket.keyedIn(sent).keying().getKey());
    return ticket != null && ticket.sent == sent && ticket.stage == Stage.WAITING ? ticket : null;
  }

  /** Returns those among some messages whose keys may have a receipt. */
  public synchronized List<ToHost> toLookUp(List<ToHost> messages) {
    List<ToHost> unknown = new ArrayList<>();
    for (ToHost sent : messages) {
      Ticket ticket = sent.message().content() instanceof Keyed ? waiting(sent) : null;
      if (ticket != null && ticket.needsLookUp) {
        unknown.add(sent);
      }
    }
    return unknown;
  }

  /** Takes what the shard has said of a command's key, and answers the command if that is used. */
  public synchronized void lookedUp(ToHost sent, KeyState state) {
    Ticket ticket = waiting(sent);
    if (ticket != null && state.getIsUsed()) {
      ticket.receipt = state.getReceipt();
      answerFromReceipt(ticket);
    }
  }

  /** Returns what the entity gets for a command with a key; empty if its ticket is closed. */
  public synchronized Optional<Object> deliver(ToHost sent) {
    Ticket ticket = waiting(sent);
    if (ticket == null) {
      return Optional.empty();
    }
    ticket.stage = Stage.DELIVERED;
    ticket.envelope = new Envelope(ticket);
    return Optional.of(ticket.envelope);
  }

  /** Returns whether a command with a key still has to reach its entity. */
  public synchronized boolean isWaiting(ToHost sent) {
    return waiting(sent) != null;
  }

  /** The host has dropped a command with a key. Its route may still take it to the next host. */
  public synchronized void dropped(ToHost sent) {
    Ticket ticket = waiting(sent);
    if (ticket != null) {
      close(ticket);
    }
  }

  /** The entity's actor has stopped, so it finishes nothing. Call {@link #resend} next. */
  public synchronized void stopped(String entityId) {
    for (Ticket ticket : ticketsOf(entityId)) {
      if (ticket.stage == Stage.STORED) {
        answerFromReceipt(ticket);
      } else if (ticket.stage == Stage.WRITING) {
        ticket.isOrphan = true;
      } else if (ticket.stage == Stage.HANDLING) {
        ticket.stage = Stage.DELIVERED;
        ticket.envelope = null;
      }
    }
    OfEntity entity = entities.get(entityId);
    if (entity != null) {
      entity.awaitsResend = true;
    }
  }

  /**
   * Returns the commands that an entity must get again, in order, because its actor has stopped or
   * restarted, or a write has failed. The envelopes that it has got for them count no more. Sends
   * and timers for which it has room again follow.
   */
  public synchronized List<ToHost> resend(String entityId) {
    OfEntity entity = entities.get(entityId);
    if (entity == null) {
      return List.of();
    }
    List<Ticket> next = new ArrayList<>(entity.awaitsResend ? takeBack(entity) : List.of());
    if (entity.arrivals != null) {
      next.addAll(entity.arrivals.admitMore());
    }
    return next.stream().map(ticket -> ticket.sent).toList();
  }

  private List<Ticket> takeBack(OfEntity entity) {
    entity.awaitsResend = false;
    List<Ticket> again = new ArrayList<>();
    for (Ticket ticket : List.copyOf(entity.open.values())) {
      if (ticket.isStashed && (ticket.keyed.isDelivery() || ticket.isGivenUp(clock.getAsLong()))) {
        close(ticket); // nobody waits for it
      } else if (ticket.stage == Stage.DELIVERED) {
        again.add(ticket);
      }
    }
    if (!again.isEmpty() && ++entity.fruitlessStops > MAX_FRUITLESS_STOPS) {
      KeyedAnswer why =
          KeyedAnswer.interrupted(
              "the entity has stopped again and again before it handled the command. Either it"
                  + " fails, and the log of its node says why, or it is passivated with the command"
                  + " in its stash");
      again.forEach(ticket -> answerAll(ticket, why));
      return List.of();
    }
    for (Ticket ticket : again) {
      ticket.stage = Stage.WAITING;
      ticket.envelope = null;
      ticket.isStashed = false;
      ticket.needsLookUp = true;
    }
    return again;
  }

  /**
   * Closes the tickets whose senders wait no more, as the entity may have lost their commands.
   *
   * @return their repeats, which the host must take as new commands
   */
  public synchronized List<ToHost> expire() {
    long now = clock.getAsLong();
    List<Ticket> expired =
        entities.values().stream()
            .flatMap(entity -> entity.open.values().stream())
            .filter(ticket -> ticket.hasExpired(now))
            .toList();
    List<ToHost> repeats = new ArrayList<>();
    for (Ticket ticket : expired) {
      repeats.addAll(ticket.repeats);
      close(ticket);
    }
    return repeats;
  }

  // The entity's side.

  /** Returns whether the command in an envelope goes to the command handler now. */
  synchronized boolean take(Envelope envelope) {
    Ticket ticket = envelope.ticket;
    if (ticket.stage != Stage.DELIVERED
        || !envelope.equals(ticket.envelope)
        || entityOf(ticket).awaitsResend) {
      return false;
    }
    ticket.stage = Stage.HANDLING;
    ticket.isStashed = false;
    return true;
  }

  private OfEntity entityOf(Ticket open) {
    return Objects.requireNonNull(entities.get(open.entityId()));
  }

  private static boolean isHandled(Envelope envelope) {
    return envelope.ticket.stage == Stage.HANDLING && envelope.equals(envelope.ticket.envelope);
  }

  /**
   * The handler wants to stash a command. Returns whether it may: only a few sends and timers wait
   * in a stash, which would drop them in silence if it overflowed. The others wait for their next
   * attempt.
   */
  synchronized boolean stash(Envelope envelope) {
    Ticket ticket = envelope.ticket;
    if (!isHandled(envelope)) {
      return false;
    } else if (!ticket.keyed.isDelivery()) {
      ticket.stage = Stage.DELIVERED;
      ticket.isStashed = true;
      return true;
    }
    long stashed = entityOf(ticket).open.values().stream().filter(it -> it.isStashed).count();
    if (stashed >= Arrivals.MAX_ADMITTED) {
      answerAll(ticket, STASHED);
      return false;
    }
    ticket.stage = Stage.DELIVERED;
    ticket.isStashed = true;
    ticket.deadlineNanos = clock.getAsLong() + RowLimits.SHORT_RETENTION.toNanos();
    STASHED.sendFor(ticket.sent.message());
    answerRepeats(ticket, copy -> STASHED);
    makeRoom(ticket);
    return true;
  }

  /** An ask that is unhandled gets no answer, unless a side effect gives one. */
  synchronized void unhandled(Envelope envelope) {
    if (envelope.ticket.keyed.isDelivery()) {
      fail(envelope, "the entity's command handler has returned unhandled()");
    } else if (isHandled(envelope)) {
      close(envelope.ticket);
    }
  }

  /** The command has taken no effect, and is not tried again by the host. */
  synchronized void fail(Envelope envelope, String why) {
    Ticket ticket = envelope.ticket;
    if (ticket.stage != Stage.CLOSED && envelope.equals(ticket.envelope)) {
      answerAll(ticket, KeyedAnswer.failed(why));
    }
  }

  /** Users' code has thrown. That may also be in a later replay, when the write has begun. */
  synchronized void threw(Envelope envelope, String what) {
    if (isHandled(envelope)) {
      fail(envelope, what);
    }
  }

  /** The entity can handle no command with a key, now or when one reaches it. */
  synchronized void failAll(String entityId, String why) {
    for (Ticket ticket : ticketsOf(entityId)) {
      if (ticket.stage == Stage.WAITING || ticket.stage == Stage.DELIVERED) {
        answerAll(ticket, KeyedAnswer.failed(why));
      }
    }
  }

  /** The entity's behavior has started again, and has lost what it had begun or stashed. */
  synchronized void restarted(String entityId) {
    awaitResend(entityId);
    stopped(entityId);
  }

  private void awaitResend(String entityId) {
    OfEntity entity = entities.get(entityId);
    if (entity != null && !entity.awaitsResend) {
      entity.awaitsResend = true;
      askForResend.accept(entityId);
    }
  }

  /** The entity sends the reply itself, now that the write is stored. */
  synchronized void replied(Envelope envelope) {
    if (envelope.ticket.stage == Stage.STORED) {
      close(envelope.ticket);
    }
  }

  // The side of the write.

  /** Returns whether the write of a command may begin. */
  synchronized boolean beginWrite(Envelope envelope) {
    if (!isHandled(envelope)) {
      return false;
    }
    envelope.ticket.stage = Stage.WRITING;
    return true;
  }

  /**
   * The command's write is stored.
   *
   * @param isReplyToCome whether {@link #replied} follows, unless the entity stops
   */
  synchronized void stored(Envelope envelope, Receipt receipt, boolean isReplyToCome) {
    Ticket ticket = envelope.ticket;
    ticket.receipt = receipt;
    if (ticket.keyed.isDelivery() || (ticket.isOrphan && receipt.getHasPersisted())) {
      answerFromReceipt(ticket);
      return;
    }
    answerRepeats(ticket, copy -> Ticket.answer(receipt, copy));
    if (isReplyToCome) {
      ticket.stage = Stage.STORED;
    } else {
      close(ticket);
    }
  }

  /**
   * The command's write may be stored or not. A look-up will tell. A send or a timer is left to its
   * next attempt, which comes from a new read of its shard.
   */
  synchronized void writeFailed(Envelope envelope, String why) {
    Ticket ticket = envelope.ticket;
    if (ticket.stage != Stage.WRITING || !envelope.equals(ticket.envelope)) {
      return;
    } else if (ticket.keyed.isDelivery()) {
      answerAll(ticket, KeyedAnswer.interrupted("its write has failed: " + why));
    } else {
      ticket.stage = Stage.DELIVERED;
      ticket.envelope = null;
      ticket.isOrphan = false;
      awaitResend(ticket.entityId());
    }
  }

  /**
   * A write that cancels or replaces timers has ended. Their commands that are on their way must
   * not reach the handler. If such a timer waits after all, it is delivered again.
   */
  synchronized void voidTimers(String entityId, List<TimerChange> changes) {
    for (Ticket ticket : ticketsOf(entityId)) {
      if (ticket.key().hasTimer()
          && (ticket.stage == Stage.WAITING || ticket.stage == Stage.DELIVERED)
          && changes.stream()
              .anyMatch(it -> it.getName().equals(ticket.key().getTimer().getName()))) {
        answerFromReceipt(ticket);
      }
    }
  }

  private List<Ticket> ticketsOf(String entityId) {
    OfEntity entity = entities.get(entityId);
    return entity == null ? List.of() : List.copyOf(entity.open.values());
  }

  private void answerFromReceipt(Ticket ticket) {
    Ticket.answer(ticket.receipt, ticket.sent).sendFor(ticket.sent.message());
    answerRepeats(ticket, copy -> Ticket.answer(ticket.receipt, copy));
    close(ticket);
  }

  private void answerAll(Ticket ticket, KeyedAnswer answer) {
    answer.sendFor(ticket.sent.message());
    answerRepeats(ticket, copy -> answer);
    close(ticket);
  }

  private void answerRepeats(Ticket ticket, Function<ToHost, KeyedAnswer> answer) {
    for (ToHost copy : ticket.repeats) {
      answer.apply(copy).sendFor(copy.message());
    }
    commands -= ticket.repeats.size();
    ticket.repeats.clear();
  }

  private void makeRoom(Ticket ticket) {
    Arrivals arrivals = entityOf(ticket).arrivals;
    if (arrivals != null && arrivals.remove(ticket)) {
      askForResend.accept(ticket.entityId());
    }
  }

  private void close(Ticket ticket) {
    makeRoom(ticket);
    OfEntity entity = entityOf(ticket);
    ticket.stage = Stage.CLOSED;
    commands -= 1 + ticket.repeats.size();
    entity.open.remove(ticket.key());
    entity.fruitlessStops = 0;
    if (entity.open.isEmpty()) {
      entities.remove(ticket.entityId());
    }
  }
}
