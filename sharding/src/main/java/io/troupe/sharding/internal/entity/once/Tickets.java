package io.troupe.sharding.internal.entity.once;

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
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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

  /** Nodes recognise a stashed send or timer by this text, in answers and in stored failures. */
  public static final String WHY_STASHED = "the entity has stashed it";

  private static final KeyedAnswer STASHED = KeyedAnswer.failed(WHY_STASHED);
  private static final KeyedAnswer LOST =
      KeyedAnswer.interrupted(
          "the entity has not got to it: its mailbox or its stash is full, or it is blocked");
  private static final KeyedAnswer READ_TOO_EARLY =
      KeyedAnswer.interrupted("receipts have expired while it was on its way, so it is read again");

  /** The open keys of one entity, in the order in which their commands came. */
  private static final class OfEntity {
    private final Map<CommandKey, Ticket> open = new LinkedHashMap<>(4);

    /** While set, the entity gets none of these commands, so that they keep their order. */
    private boolean awaitsResend;

    /** Whether that resend waits for a further attempt, or until the entity runs again. */
    private boolean isResendPutOff;

    private int fruitlessStops;

    /** For sends, and for timers. */
    private final Map<CommandKey.KindCase, Arrivals> arrivals =
        new EnumMap<>(CommandKey.KindCase.class);

    /** Whether the host is about to call {@link #admitMore}. */
    private boolean awaitsAdmission;
  }

  private final LongSupplier clock;
  private final int maxCommands;
  private final Consumer<String> askForResend;
  private final Map<String, OfEntity> entities = new HashMap<>();
  private final FirstAttempts firstAttempts;
  private int commands;

  /** The open sends and timers that have been in a stash, where they may wait for ever. */
  private final Set<Ticket> stashedDeliveries = new HashSet<>();

  /**
   * Makes the tickets of a host that has just started.
   *
   * @param maxCommands that may wait, repeats included
   * @param askForResend has the host call {@link #resend} and {@link #admitMore} for an entity, on
   *     the host's thread
   */
  public Tickets(LongSupplier clock, int maxCommands, Consumer<String> askForResend) {
    this.clock = clock;
    this.firstAttempts = new FirstAttempts(clock.getAsLong());
    this.maxCommands = maxCommands;
    this.askForResend = askForResend;
  }

  // The host's side.

  public synchronized boolean isEmpty() {
    return entities.isEmpty();
  }

  /**
   * Takes a message whose content is {@link Keyed}. Returns whether it goes into a confirmation
   * round now: on its way to its entity, or only for a look-up.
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
    boolean isFirst =
        keyed.keying().getKey().hasSend()
            ? firstAttempts.isFirst(keyed, clock.getAsLong())
            : keyed.keying().getIsFirst();
    if (ticket == null) {
      Ticket opened = new Ticket(sent, clock.getAsLong());
      opened.needsLookUp = !isFirst;
      entity.open.put(opened.key(), opened);
      commands++;
      if (keyed.isDelivery() && !arrivalsOf(opened).add(opened)) {
        return needsLookUp(sent);
      }
      opened.moveTo(Stage.WAITING);
      return true;
    } else if (ticket.stage() == Stage.STORED) {
      Ticket.answer(ticket.receipt, sent).sendFor(sent.message());
    } else if (keyed.isDelivery()) {
      renew(ticket, sent);
      return needsLookUp(sent);
    } else if (!ticket.isOf(sent)) {
      ticket.repeats.add(sent);
      commands++;
    }
    return false;
  }

  private void renew(Ticket ticket, ToHost attempt) {
    commands += 1 - ticket.repeats.size();
    ticket.renew(attempt, clock.getAsLong());
    if (ticket.stage()
        == Stage.STASHED) { // an entity that waits for long is passivated now and then
      entityOf(ticket).fruitlessStops = 0;
    }
    wake(ticket.entityId());
    if (!ticket.awaitsRoom()) {
      stopWaiting(ticket);
    }
  }

  /** An attempt waits no longer for an entity that stashes. */
  private void stopWaiting(Ticket ticket) {
    if (ticket.stage() == Stage.STASHED) {
      sayStashed(ticket);
    } else {
      arrivalsOf(ticket).stopWaiting(ticket);
      admitSoon(ticket);
    }
  }

  private Arrivals arrivalsOf(Ticket ticket) {
    return entityOf(ticket)
        .arrivals
        .computeIfAbsent(ticket.key().getKindCase(), kind -> new Arrivals());
  }

  private @Nullable Ticket ticketWithKeyOf(ToHost copy) {
    OfEntity entity = entities.get(copy.message().entityId());
    return entity != null && copy.message().content() instanceof Keyed keyed
        ? entity.open.get(keyed.keying().getKey())
        : null;
  }

  @SuppressWarnings("ReferenceEquality") // an equal copy may have a later ticket
  private @Nullable Ticket waiting(ToHost sent) {
    Ticket ticket = ticketWithKeyOf(sent);
    return ticket != null && ticket.sent == sent && ticket.stage() == Stage.WAITING ? ticket : null;
  }

  /**
   * Returns the ticket to which a look-up of a copy applies. A send is looked up as soon as an
   * attempt comes, also if it waits on: later, receipts may have expired after the attempt's read.
   */
  @SuppressWarnings("ReferenceEquality")
  private @Nullable Ticket subjectOfLookUp(ToHost copy) {
    Ticket ticket = ticketWithKeyOf(copy);
    if (ticket == null || !ticket.key().hasSend()) {
      return waiting(copy);
    }
    boolean belongs = ticket.sent == copy || ticket.repeats.stream().anyMatch(it -> it == copy);
    return belongs && ticket.stage().isBeforeHandler() && !ticket.isNeverHandled ? ticket : null;
  }

  /** Returns whether a message has a key that may have a receipt. */
  public synchronized boolean needsLookUp(ToHost sent) {
    Ticket ticket = subjectOfLookUp(sent);
    return ticket != null && (ticket.needsLookUp || !Ticket.keyedIn(sent).keying().getIsFirst());
  }

  /** Returns those among some messages that {@linkplain #needsLookUp need a look-up}. */
  public synchronized List<ToHost> toLookUp(List<ToHost> messages) {
    return messages.stream().filter(this::needsLookUp).toList();
  }

  /** Takes what the shard has said of a command's key, and answers the command if that is used. */
  public synchronized void lookedUp(ToHost sent, KeyState state) {
    Ticket ticket = subjectOfLookUp(sent);
    if (ticket == null) {
      return;
    } else if (state.getIsUsed()) {
      ticket.receipt = state.getReceipt();
      answerFromReceipt(ticket);
    } else if (!state.getMayHaveExpired()) {
      ticket.isNeverHandled = state.hasMayHaveExpired();
    } else if (!ticket.stage().isAtEntity()) {
      answerAll(ticket, ticket.awaitsRoom() ? STASHED : READ_TOO_EARLY);
    }
  }

  /** Returns what the entity gets for a command with a key; empty if its ticket is closed. */
  public synchronized Optional<Object> deliver(ToHost sent) {
    Ticket ticket = waiting(sent);
    if (ticket == null) {
      return Optional.empty();
    }
    ticket.moveTo(Stage.DELIVERED);
    ticket.deliveredNanos = clock.getAsLong();
    return Optional.ofNullable(ticket.envelope);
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
      if (ticket.stage() == Stage.STORED) {
        answerFromReceipt(ticket);
      } else if (ticket.stage() == Stage.WRITING) {
        ticket.moveTo(Stage.ORPHANED);
      } else if (ticket.stage() == Stage.HANDLING) {
        ticket.moveTo(Stage.DELIVERED);
      }
    }
    OfEntity entity = entities.get(entityId);
    if (entity != null) {
      entity.awaitsResend = true;
    }
  }

  /**
   * Returns the commands that an entity must get again, in order, because its actor has stopped or
   * restarted, or a write has failed. The envelopes that it has got for them count no more.
   */
  public synchronized List<ToHost> resend(String entityId) {
    OfEntity entity = entities.get(entityId);
    return entity == null || !entity.awaitsResend
        ? List.of()
        : takeBack(entity).stream().map(ticket -> ticket.sent).toList();
  }

  /** Returns the sends and timers for which an entity has room again. */
  public synchronized List<ToHost> admitMore(String entityId) {
    OfEntity entity = entities.get(entityId);
    if (entity == null) {
      return List.of();
    }
    entity.awaitsAdmission = false;
    List<Ticket> next = new ArrayList<>();
    entity.arrivals.values().forEach(arrivals -> next.addAll(arrivals.admitMore()));
    next.forEach(ticket -> ticket.moveTo(Stage.WAITING));
    return next.stream().map(ticket -> ticket.sent).toList();
  }

  private List<Ticket> takeBack(OfEntity entity) {
    entity.awaitsResend = false;
    entity.isResendPutOff = false;
    List<Ticket> again = new ArrayList<>();
    for (Ticket ticket : List.copyOf(entity.open.values())) {
      if (ticket.stage() == Stage.STASHED && ticket.isGivenUp(clock.getAsLong())) {
        close(ticket); // nobody waits for it
      } else if (ticket.stage().isAtEntity()) {
        again.add(ticket);
      }
    }
    if (!again.isEmpty() && ++entity.fruitlessStops > MAX_FRUITLESS_STOPS) {
      KeyedAnswer why =
          KeyedAnswer.interrupted(
              "the entity has stopped again and again before it handled the command. Either it"
                  + " fails, and the log of its node says why, or it is passivated with the command"
                  + " in its stash");
      again.forEach(ticket -> interrupt(ticket, why));
      entity.fruitlessStops = 0;
      return List.of();
    }
    for (Ticket ticket : again) {
      ticket.moveTo(Stage.WAITING);

      ticket.needsLookUp = true;
    }
    return again;
  }

  /**
   * Timers stay open, and so keep their order. A stashed send has not failed, and stays open too.
   */
  private void interrupt(Ticket ticket, KeyedAnswer why) {
    boolean isStashed = ticket.stage() == Stage.STASHED;
    if (!ticket.key().hasTimer() && !(isStashed && ticket.key().hasSend())) {
      answerAll(ticket, why);
      return;
    } else if (!isStashed) {
      ticket.endWait().ifPresent(attempt -> why.sendFor(attempt.message()));
    }
    ticket.envelope = null;
    entityOf(ticket).awaitsResend = true;
    entityOf(ticket).isResendPutOff = true;
  }

  /** An entity runs, or is asked for again: a resend that was put off is due. */
  synchronized void wake(String entityId) {
    OfEntity entity = entities.get(entityId);
    if (entity != null && entity.isResendPutOff) {
      entity.isResendPutOff = false;
      askForResend.accept(entityId);
    }
  }

  /**
   * Closes the tickets whose senders wait no more, as the entity may have lost their commands.
   * Answers the attempts that have waited enough for an entity that stashes.
   *
   * @return their repeats, which the host must take as new commands
   */
  public synchronized List<ToHost> expire() {
    long now = clock.getAsLong();
    List<ToHost> repeats = new ArrayList<>();
    for (Ticket ticket :
        entities.values().stream().flatMap(it -> it.open.values().stream()).toList()) {
      if (ticket.hasExpired(now) && ticket.keyed.isDelivery() && ticket.stage().isAtEntity()) {
        answerAll(ticket, LOST);
      } else if (ticket.hasExpired(now)) {
        repeats.addAll(ticket.keyed.isDelivery() ? List.of() : ticket.repeats);
        close(ticket);
      } else if (ticket.hasWaitedEnough(now)) {
        stopWaiting(ticket);
      }
    }
    return repeats;
  }

  // The entity's side.

  /** Returns whether the command in an envelope goes to the command handler now. */
  synchronized boolean take(Envelope envelope) {
    Ticket ticket = envelope.ticket;
    if (!ticket.stage().isAtEntity()
        || !envelope.equals(ticket.envelope)
        || entityOf(ticket).awaitsResend) {
      wake(ticket.entityId());
      return false;
    } else if (ticket.isAbandoned(clock.getAsLong())) {
      close(ticket);
      return false;
    }
    ticket.moveTo(Stage.HANDLING);

    return true;
  }

  private OfEntity entityOf(Ticket open) {
    return Objects.requireNonNull(entities.get(open.entityId()));
  }

  private static boolean isHandled(Envelope envelope) {
    return envelope.ticket.stage() == Stage.HANDLING && envelope.equals(envelope.ticket.envelope);
  }

  /**
   * The handler wants to stash a command. Returns whether it may: only a few sends and timers wait
   * in a stash, which would drop them in silence if it overflowed. The next attempts of the others
   * wait for room.
   *
   * @param hasFurtherRoom whether {@link StashedTimers} has room for it, beyond those few
   */
  synchronized boolean stash(Envelope envelope, boolean hasFurtherRoom) {
    Ticket ticket = envelope.ticket;
    if (!isHandled(envelope)) {
      return false;
    } else if (ticket.keyed.isDelivery()
        && !arrivalsOf(ticket).stash(ticket)
        && !(hasFurtherRoom && canSpareRoomOfHost(ticket))) {
      answerAll(ticket, STASHED);
      return false;
    } else if (ticket.keyed.isDelivery() && !takeRoomOfHost(ticket)) {
      fail(
          envelope,
          "the entity wants to stash it, but the stashes of its shard have used their part of"
              + " troupe.sharding.entities.max-held-messages");
      return false;
    }
    ticket.moveTo(Stage.STASHED);
    if (ticket.keyed.isDelivery()) {
      if (!ticket.awaitsRoom()) {
        sayStashed(ticket);
      }
      admitSoon(ticket);
    }
    return true;
  }

  /** With one attempt each, stashed sends and timers leave half of the room to other commands. */
  private int roomOfHost() {
    return Math.max(Arrivals.MAX_ADMITTED, maxCommands / 4);
  }

  /** Entities with many stashed timers leave room for the first few of other entities. */
  private boolean canSpareRoomOfHost(Ticket ticket) {
    return stashedDeliveries.contains(ticket) || stashedDeliveries.size() < roomOfHost() / 2;
  }

  private boolean takeRoomOfHost(Ticket ticket) {
    return stashedDeliveries.contains(ticket)
        || (stashedDeliveries.size() < roomOfHost() && stashedDeliveries.add(ticket));
  }

  /**
   * The sender then offers the entity its next send or timer, which may be what the entity awaits.
   */
  private void sayStashed(Ticket ticket) {
    ticket.endWait().ifPresent(attempt -> STASHED.sendFor(attempt.message()));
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
    if (ticket.stage() != Stage.CLOSED && envelope.equals(ticket.envelope)) {
      answerAll(
          ticket,
          new KeyedAnswer(
              KeyedAnswer.failed(why).outcome().toBuilder()
                  .setIsOwnFailure(ticket.key().hasTimer())
                  .build()));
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
      if (ticket.stage().isBeforeHandler()) {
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
    wake(entityId);
    OfEntity entity = entities.get(entityId);
    if (entity != null && !entity.awaitsResend) {
      entity.awaitsResend = true;
      askForResend.accept(entityId);
    }
  }

  /** The entity sends the reply itself, now that the write is stored. */
  synchronized void replied(Envelope envelope) {
    if (envelope.ticket.stage() == Stage.STORED) {
      close(envelope.ticket);
    }
  }

  // The side of the write.

  /** Returns whether the write of a command may begin. */
  synchronized boolean beginWrite(Envelope envelope) {
    if (!isHandled(envelope)) {
      return false;
    }
    envelope.ticket.moveTo(Stage.WRITING);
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
    if (ticket.keyed.isDelivery()
        || (ticket.stage() == Stage.ORPHANED && receipt.getHasPersisted())) {
      answerFromReceipt(ticket);
      return;
    }
    answerRepeats(ticket, copy -> Ticket.answer(receipt, copy));
    if (isReplyToCome) {
      ticket.moveTo(Stage.STORED);
    } else {
      close(ticket);
    }
  }

  /**
   * The command's write may be stored or not. A look-up will tell. A send is left to its next
   * attempt, which comes from a new read of its shard.
   */
  synchronized void writeFailed(Envelope envelope, String why) {
    Ticket ticket = envelope.ticket;
    if (!ticket.stage().isWriting() || !envelope.equals(ticket.envelope)) {
      return;
    } else if (ticket.key().hasSend()) {
      answerAll(ticket, KeyedAnswer.interrupted("its write has failed: " + why));
    } else {
      ticket.moveTo(Stage.DELIVERED);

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
          && ticket.stage().isBeforeHandler()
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

  private void admitSoon(Ticket ticket) {
    OfEntity entity = entityOf(ticket);
    if (!entity.awaitsAdmission && arrivalsOf(ticket).hasMore()) {
      entity.awaitsAdmission = true;
      askForResend.accept(ticket.entityId());
    }
  }

  private void close(Ticket ticket) {
    if (ticket.keyed.isDelivery()) {
      stashedDeliveries.remove(ticket);
      arrivalsOf(ticket).remove(ticket, ticket.stage().isWriting());
      admitSoon(ticket);
    }
    OfEntity entity = entityOf(ticket);
    ticket.moveTo(Stage.CLOSED);
    commands -= 1 + ticket.repeats.size();
    entity.open.remove(ticket.key());
    entity.fruitlessStops = 0;
    if (entity.open.isEmpty()) {
      entities.remove(ticket.entityId());
    }
  }
}
