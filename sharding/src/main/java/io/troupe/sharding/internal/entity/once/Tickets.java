package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.once.Ticket.Stage;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.proto.rows.KeyState;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The open keys of one host. They let an entity get each command with a key once, and only if the
 * key has no receipt. Safety does not rest on them: the shard refuses a second write with a key.
 * They make that rare, as it stops the entity.
 *
 * <p>This class finds the {@link Ticket} of a message, and its monitor guards all tickets. An
 * entity reports on a single command through that command's {@link KeyedEnvelope}. No method blocks
 * or runs users' code. Thread-safe.
 */
public final class Tickets {
  private final Map<String, EntityTickets> entities = new HashMap<>();
  private final EntityTickets.Setup setup;

  /**
   * Makes the tickets of a host that has just started.
   *
   * @param maxCommands that may wait, repeats included
   * @param askForResend has the host call {@link #resend} and {@link #admitMore} for an entity, on
   *     the host's thread
   */
  public Tickets(LongSupplier clock, int maxCommands, Consumer<String> askForResend) {
    this(clock, clock, maxCommands, askForResend);
  }

  /**
   * Makes them with a second monotonic clock.
   *
   * @param clockOfRetries keeps step with the pauses between a sender's attempts
   */
  public Tickets(
      LongSupplier clock,
      LongSupplier clockOfRetries,
      int maxCommands,
      Consumer<String> askForResend) {
    this.setup =
        new EntityTickets.Setup(
            this,
            clock,
            new HostRoom(maxCommands),
            new FirstAttempts(clock.getAsLong()),
            new HostTrials(clockOfRetries),
            askForResend,
            entities::remove);
  }

  private Optional<EntityTickets> entity(String entityId) {
    return Optional.ofNullable(entities.get(entityId));
  }

  private List<Ticket> ticketsOf(String entityId) {
    return entity(entityId).map(EntityTickets::all).orElse(List.of());
  }

  private Optional<Ticket> withKeyOf(ToHost copy) {
    return copy.message().content() instanceof Keyed keyed
        ? entity(copy.message().entityId()).flatMap(it -> it.withKey(keyed.keying().getKey()))
        : Optional.empty();
  }

  private Optional<Ticket> waiting(ToHost sent) {
    return withKeyOf(sent).filter(ticket -> ticket.isWaitingWith(sent));
  }

  // The host's side.

  /** Returns whether {@link #expire} has nothing to look after. */
  public synchronized boolean isEmpty() {
    return entities.isEmpty() && setup.trials().isEmpty();
  }

  /**
   * Returns whether an entity must get no message now, as a command that is likely to throw would
   * take the message with it. This lasts for some seconds at most.
   */
  public boolean endangersMessages(String entityId) {
    Optional<Trials> trials = setup.trials().of(entityId);
    if (trials.isEmpty()) {
      return false;
    }
    synchronized (this) {
      return trials.get().endangersMessages();
    }
  }

  /**
   * Takes a message whose content is {@link Keyed}. Returns whether it goes into a confirmation
   * round now: on its way to its entity, or only for a look-up.
   */
  public synchronized boolean admit(ToHost sent) {
    if (setup.room().isFull()) {
      if (!Ticket.keyedIn(sent).keying().getIsReminder()) {
        KeyedAnswer.interrupted("troupe.sharding.entities.max-held-messages are waiting already")
            .sendFor(sent.message());
      }
      return false;
    }
    return entities
        .computeIfAbsent(sent.message().entityId(), id -> new EntityTickets(setup, id))
        .admit(sent);
  }

  /** Returns whether a message has a key that may have a receipt. */
  public synchronized boolean needsLookUp(ToHost sent) {
    return withKeyOf(sent).filter(ticket -> ticket.needsLookUp(sent)).isPresent();
  }

  /** Returns those among some messages that {@linkplain #needsLookUp need a look-up}. */
  public synchronized List<ToHost> toLookUp(List<ToHost> messages) {
    return messages.stream().filter(this::needsLookUp).toList();
  }

  /** Takes what the shard has said of a command's key, and answers the command if that is used. */
  public synchronized void lookedUp(ToHost sent, KeyState state) {
    withKeyOf(sent).filter(it -> it.takesLookUpOf(sent)).ifPresent(it -> it.lookedUp(state));
  }

  /** Returns what the entity gets for a command with a key; empty if its ticket is closed. */
  public synchronized Optional<Object> deliver(ToHost sent) {
    Optional<Ticket> ticket = waiting(sent);
    ticket.ifPresent(it -> it.moveTo(Stage.DELIVERED));
    return ticket.flatMap(Ticket::envelope);
  }

  /** Returns whether a command with a key still has to reach its entity. */
  public synchronized boolean isWaiting(ToHost sent) {
    return waiting(sent).isPresent();
  }

  /** The host has dropped a command with a key. Its route may still take it to the next host. */
  public synchronized void dropped(ToHost sent) {
    waiting(sent).ifPresent(Ticket::close);
  }

  /** The entity's actor has stopped, so it finishes nothing. Call {@link #resend} next. */
  public synchronized void stopped(String entityId) {
    entity(entityId).ifPresent(EntityTickets::stopped);
    setup
        .trials()
        .of(entityId)
        .ifPresent(trials -> {
          trials.fallen();
          setup.askForResend().accept(entityId);
        });
  }

  /**
   * Returns the commands that an entity must get again, in order, because its actor has stopped or
   * restarted, or a write has failed. The envelopes that it has got for them count no more.
   */
  public synchronized List<ToHost> resend(String entityId) {
    return entity(entityId).map(EntityTickets::resend).orElse(List.of());
  }

  /** Returns the sends and timers for which an entity has room again. */
  public synchronized List<ToHost> admitMore(String entityId) {
    return entity(entityId).map(EntityTickets::admitMore).orElse(List.of());
  }

  /**
   * Closes the tickets whose senders wait no more, as the entity may have lost their commands.
   * Answers the attempts that have waited enough.
   *
   * @return their repeats, which the host must take as new commands
   */
  public synchronized List<ToHost> expire() {
    List<ToHost> repeats = new ArrayList<>();
    for (EntityTickets entity : List.copyOf(entities.values())) {
      entity.all().forEach(ticket -> repeats.addAll(ticket.expire()));
      entity.admitSoon();
    }
    setup.trials().expire((id, key) -> entity(id).flatMap(it -> it.withKey(key)).isPresent());
    return repeats;
  }

  // What an entity says of all its commands.

  /** An entity runs: a resend that was put off is due. */
  synchronized void wake(String entityId) {
    entity(entityId).ifPresent(EntityTickets::wake);
  }

  /** The entity's behavior has started again, and has lost what it had begun or stashed. */
  synchronized void restarted(String entityId) {
    entity(entityId).ifPresent(EntityTickets::awaitResend);
    stopped(entityId);
  }

  /** The entity can handle no command with a key, now or when one reaches it. */
  synchronized void failAll(String entityId, String why) {
    for (Ticket ticket : ticketsOf(entityId)) {
      if (ticket.stage().isBeforeHandler()) {
        ticket.answerAll(ticket.refusal(why));
      }
    }
  }

  /**
   * A write that cancels or replaces timers has ended. Their commands that are on their way must
   * not reach the handler. If such a timer waits after all, it is delivered again.
   */
  synchronized void voidTimers(String entityId, List<TimerChange> changes) {
    for (Ticket ticket : ticketsOf(entityId)) {
      if (ticket.isVoidedBy(changes)) {
        ticket.answerFromReceipt();
      }
    }
  }
}
