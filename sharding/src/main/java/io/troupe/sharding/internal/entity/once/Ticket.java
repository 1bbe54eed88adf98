package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.KeyState;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * A key that is open at a host: its command is on its way to the entity or to the shard. All copies
 * of the command share the ticket. Each kind of command has a subclass with its own rules. Guarded
 * by the lock of its {@link Tickets}.
 */
abstract sealed class Ticket permits AskTicket, DeliveryTicket {

  private static final long LONG_NANOS = Duration.ofHours(1).toNanos();

  /** The stages of a ticket, in their usual order. */
  enum Stage {
    /** A command that waits in {@link Arrivals} or {@link Trials}. */
    QUEUED,
    /** In a confirmation round, or waiting for the entity's next incarnation. */
    WAITING,
    /** In the entity's mailbox, or its write has failed. */
    DELIVERED,
    STASHED,
    /** The command handler has it, or the write is on its way to the plugin. */
    HANDLING,
    WRITING,
    /** Being written, and the actor that could send the reply is gone. */
    ORPHANED,
    /** Stored, and the entity has not sent the reply yet. */
    STORED,
    CLOSED;

    boolean mayBecome(Stage next) {
      return switch (next) {
        case QUEUED -> isAtEntity();
        case WAITING -> this == QUEUED || isAtEntity();
        case DELIVERED -> this == WAITING || this == HANDLING || isWriting();
        case HANDLING -> isAtEntity();
        case STASHED, WRITING -> this == HANDLING;
        case ORPHANED -> this == WRITING;
        case STORED -> isWriting();
        case CLOSED -> this != CLOSED;
      };
    }

    boolean isAtEntity() {
      return this == DELIVERED || this == STASHED;
    }

    boolean isBeforeHandler() {
      return this == QUEUED || this == WAITING || isAtEntity();
    }

    boolean isWriting() {
      return this == WRITING || this == ORPHANED;
    }
  }

  final EntityTickets entity;

  /** The copy of the command that the entity gets. */
  final ToHost sent;

  final Keyed keyed;

  /** Later copies, which wait for the same outcome. */
  private final List<ToHost> repeats = new ArrayList<>(0);

  private Stage stage = Stage.QUEUED;
  private long deadlineNanos;
  private boolean mayHaveReceipt;
  private @Nullable KeyedEnvelope envelope;
  private Receipt receipt = Receipt.getDefaultInstance();

  Ticket(EntityTickets entity, ToHost sent) {
    this.entity = entity;
    this.sent = sent;
    this.keyed = keyedIn(sent);
    waitAsLongAs(sent);
  }

  static Ticket of(EntityTickets entity, ToHost sent) {
    return switch (keyedIn(sent).keying().getKey().getKindCase()) {
      case GIVEN, AUTOMATIC, KIND_NOT_SET -> new AskTicket(entity, sent);
      case SEND -> new SendTicket(entity, sent);
      case TIMER -> new TimerTicket(entity, sent);
    };
  }

  static Keyed keyedIn(ToHost sent) {
    return (Keyed) sent.message().content();
  }

  // The rules of each kind.

  /**
   * Returns whether the command of a new ticket goes on to its entity now. If not, it is queued.
   */
  abstract boolean mayGoOn();

  /** Takes a further copy of the command. Returns whether that copy needs a look-up. */
  abstract boolean addCopy(ToHost copy);

  /** Returns the actor that the entity's reply is for, if there is one. */
  abstract Optional<ActorRef> asker();

  /**
   * The handler wants to stash the command. Returns whether it may.
   *
   * @param further the room that the stash has for timers, beyond the first few
   */
  abstract boolean stash(StashedTimers further);

  /** The handler has returned {@code unhandled()}. */
  abstract void unhandled();

  /** The command's write is stored, with the ticket's receipt. */
  abstract void stored(boolean isReplyToCome);

  /** Returns whether no copy of the command is awaited any more. */
  abstract boolean isGivenUp();

  /** Ends waits that are too long. Returns the copies that the host must take as new commands. */
  abstract List<ToHost> expire();

  /** Returns whether no copy of the command can have come before this one. */
  boolean isFirst(ToHost copy) {
    return keyedIn(copy).keying().getIsFirst();
  }

  /** Returns whether a look-up of a copy tells this ticket something. */
  boolean takesLookUpOf(ToHost copy) {
    return isWaitingWith(copy);
  }

  /** A look-up has found no receipt. */
  void notFound(KeyState state) {}

  /** Returns whether the handler must not get the command any more. */
  boolean isAbandoned() {
    return false;
  }

  /** Returns whether a write with these changes of timers makes the command void. */
  boolean isVoidedBy(List<TimerChange> changes) {
    return false;
  }

  /** Adds to a write what the shard needs to check the key. */
  void addKeyTo(Rows.Builder rows) {
    rows.setKey(key());
  }

  /** The command has failed, and is not tried again by the host. */
  void fail(String why) {
    answerAll(refusal(why));
  }

  /** Returns the answer to a command that the host gives up. */
  KeyedAnswer refusal(String why) {
    return KeyedAnswer.failed(why);
  }

  /**
   * Users' code has got the command, and may have begun work that no write shows. Needs no lock.
   */
  void seenByHandler() {}

  /** The command has failed, and fails the entity, too. */
  void crashed(String why) {
    fail(why);
  }

  /** The store has no room for the command's write at the moment. */
  abstract void writeRefusedForNow(String why);

  /** Returns whether a command that the entity has lost is queued. If not, it goes on at once. */
  final boolean queueAgain() {
    return entity.trials().filter(trials -> trials.putBack(this)).isPresent();
  }

  /** Returns whether the command may lose its place because another of its class has thrown. */
  boolean mayBeSuspected() {
    return false;
  }

  /** The command is no suspect any more. */
  final void acquit() {
    entity.trials().ifPresent(trials -> trials.acquit(this));
  }

  /** The command's write may be stored or not. A look-up will tell. */
  void writeFailed(String why) {
    moveTo(Stage.DELIVERED);
    entity.awaitResend();
  }

  /** The entity has stopped too often to get the command again now. */
  void interrupt(KeyedAnswer why) {
    answerAll(why);
  }

  void close() {
    entity
        .trials()
        .ifPresent(trials -> {
          trials.leave(this);
          entity.admitSoon();
        });
    moveTo(Stage.CLOSED);
    entity.remove(this, 1 + repeats.size());
  }

  // The way of all kinds.

  final CommandKey key() {
    return keyed.keying().getKey();
  }

  final Stage stage() {
    return stage;
  }

  /**
   * Makes every change of the stage. An envelope counts no more when its command must come again.
   */
  final void moveTo(Stage next) {
    if (!stage.mayBecome(next)) {
      throw new IllegalStateException("a ticket cannot go from " + stage + " to " + next);
    } else if (next == Stage.QUEUED || next == Stage.WAITING || next == Stage.DELIVERED) {
      envelope = stage == Stage.WAITING ? new KeyedEnvelope(this) : null;
    }
    stage = next;
  }

  /** Returns the only envelope that counts. */
  final Optional<KeyedEnvelope> envelope() {
    return Optional.ofNullable(envelope);
  }

  final void voidEnvelope() {
    envelope = null;
  }

  /** Begins a new ticket's way. Returns whether its command goes into a confirmation round now. */
  final boolean open() {
    mayHaveReceipt = !isFirst(sent);
    if (!mayGoOn()) {
      return needsLookUp(sent);
    }
    moveTo(Stage.WAITING);
    return true;
  }

  @SuppressWarnings("ReferenceEquality") // an equal copy may have a later ticket
  final boolean isWaitingWith(ToHost copy) {
    return sent == copy && stage == Stage.WAITING;
  }

  final boolean needsLookUp(ToHost copy) {
    return takesLookUpOf(copy) && (mayHaveReceipt || !keyedIn(copy).keying().getIsFirst());
  }

  final void lookedUp(KeyState state) {
    if (state.getIsUsed()) {
      receipt = state.getReceipt();
      answerFromReceipt();
    } else {
      notFound(state);
    }
  }

  /** The entity must get the command again, after a new look-up. */
  final void takeBack() {
    moveTo(queueAgain() ? Stage.QUEUED : Stage.WAITING);
    mayHaveReceipt = true;
  }

  /** The entity's actor has stopped, so it finishes nothing. */
  final void actorStopped() {
    switch (stage) {
      case STORED -> answerFromReceipt();
      case WRITING -> moveTo(Stage.ORPHANED);
      case HANDLING -> moveTo(Stage.DELIVERED);
      default -> {}
    }
  }

  final void stored(Receipt stored, boolean isReplyToCome) {
    receipt = stored;
    stored(isReplyToCome);
  }

  final Receipt receipt() {
    return receipt;
  }

  // The copies that wait.

  final List<ToHost> repeats() {
    return Collections.unmodifiableList(repeats);
  }

  final void addRepeat(ToHost copy) {
    repeats.add(copy);
    entity.room().addCommands(1);
  }

  final void forgetRepeats() {
    entity.room().addCommands(-repeats.size());
    repeats.clear();
  }

  final void waitAsLongAs(ToHost copy) {
    deadlineNanos = entity.nowNanos() + keyedIn(copy).timeoutNanos();
  }

  /** Returns the time since the sender has stopped waiting; negative while the sender waits. */
  final long overdueNanos() {
    return entity.nowNanos() - deadlineNanos;
  }

  /**
   * Returns whether the ticket is too old. The entity may have lost the command, as a full stash
   * does. A handler may be slow, and a stashed ask may be wanted although nobody awaits its reply.
   */
  boolean hasExpired() {
    boolean mayTakeLong = stage == Stage.HANDLING || (stage == Stage.STASHED && repeats.isEmpty());
    return !stage.isWriting() && overdueNanos() > (mayTakeLong ? LONG_NANOS : 0);
  }

  /** Gives a copy of the command the answer that follows from the receipt. */
  final void answerFromReceipt(ToHost copy) {
    KeyedAnswer.fromReceipt(receipt, keyedIn(copy).keying()).sendFor(copy.message());
  }

  final void answerFromReceipt() {
    acquit();
    answerFromReceipt(sent);
    repeats.forEach(this::answerFromReceipt);
    close();
  }

  final void answerAll(KeyedAnswer answer) {
    answer.sendFor(sent.message());
    repeats.forEach(copy -> answer.sendFor(copy.message()));
    close();
  }
}
