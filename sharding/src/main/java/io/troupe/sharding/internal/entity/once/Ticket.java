package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.common.RowLimits;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.SendSeen;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.jspecify.annotations.Nullable;

/**
 * A key that is open at a host: its command is on its way to the entity or to the shard. All copies
 * of the command share the ticket. Guarded by its {@link Tickets}.
 */
final class Ticket {

  private static final long LONG_NANOS = Duration.ofHours(1).toNanos();

  /** The stages of a ticket, in their usual order. */
  enum Stage {
    /** A send or a timer that waits in {@link Arrivals}. */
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
        case QUEUED -> false;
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

  /** The message that an entity gets. It counts only while it is its ticket's latest. */
  static final class Envelope implements NoSerializationVerificationNeeded {
    final Ticket ticket;

    /** Whether Pekko has said that it has dropped this envelope. */
    volatile boolean isLost;

    /** The command that an interceptor has passed on. Only the entity's actor uses it. */
    private @Nullable Object replacement;

    Envelope(Ticket ticket) {
      this.ticket = ticket;
    }

    /** Returns the command. Throws what its serializer throws. */
    Object open(PayloadCodec codec) {
      Object command = replacement == null ? ticket.keyed.command() : replacement;
      return command instanceof Serialized bytes ? codec.deserialize(bytes) : command;
    }

    void replace(Object command) {
      replacement = command;
    }

    @Override
    public String toString() {
      return "a command with a key";
    }
  }

  /** The copy of the command that the entity gets. */
  final ToHost sent;

  final Keyed keyed;

  /** Later copies, which wait for the same outcome. */
  final List<ToHost> repeats = new ArrayList<>(0);

  private Stage stage = Stage.QUEUED;
  private long deadlineNanos;

  /** The last attempt of a send or a timer, until it is told why the command is not handled. */
  private @Nullable ToHost attempt;

  /** The time at which the entity got the {@link #envelope}. */
  long deliveredNanos;

  boolean needsLookUp;

  /** Whether a look-up has shown that this send was never handled, however long ago. */
  volatile boolean isNeverHandled;

  @Nullable Envelope envelope;
  Receipt receipt = Receipt.getDefaultInstance();

  Ticket(ToHost sent, long nowNanos) {
    this.sent = sent;
    this.keyed = keyedIn(sent);
    this.attempt = sent;
    this.deadlineNanos = nowNanos + keyed.timeoutNanos();
  }

  Stage stage() {
    return stage;
  }

  /**
   * Makes every change of the stage. An envelope counts no more when its command must come again.
   */
  void moveTo(Stage next) {
    if (!stage.mayBecome(next)) {
      throw new IllegalStateException("a ticket cannot go from " + stage + " to " + next);
    } else if (next == Stage.WAITING || next == Stage.DELIVERED) {
      envelope = stage == Stage.WAITING ? new Envelope(this) : null;
    }
    stage = next;
  }

  /** A further attempt of a send or a timer takes the place of the earlier ones. */
  void renew(ToHost next, long nowNanos) {
    repeats.clear();
    repeats.add(next);
    attempt = next;
    deadlineNanos = nowNanos + keyedIn(next).timeoutNanos();
  }

  /** Returns whether an attempt waits for an entity that stashes. */
  boolean awaitsRoom() {
    return attempt != null && keyedIn(attempt).keying().getAwaitsRoom();
  }

  /** Returns whether such an attempt must be answered soon. */
  boolean hasWaitedEnough(long nowNanos) {
    return attempt != null
        && awaitsRoom()
        && deadlineNanos - nowNanos <= keyedIn(attempt).timeoutNanos() / 2;
  }

  /** Returns the attempt that must be told why the command is not handled, only once. */
  Optional<ToHost> endWait() {
    Optional<ToHost> waiting = Optional.ofNullable(attempt);
    attempt = null;
    return waiting;
  }

  /** Returns whether a send or a timer has had no attempt for long. It may have been dropped. */
  boolean isAbandoned(long nowNanos) {
    return keyed.isDelivery() && nowNanos - deadlineNanos > RowLimits.SHORT_RETENTION.toNanos();
  }

  /**
   * Returns what the write of a send says of its read. While a ticket is open, only a later host
   * can handle its send, and that host's claim refuses this host's writes. So a send that was never
   * handled has no expired receipt, however long it waits in a stash.
   */
  SendSeen seen() {
    SendSeen seen = keyed.keying().getSeen();
    return isNeverHandled ? seen.toBuilder().setPassed(Long.MAX_VALUE).build() : seen;
  }

  static Keyed keyedIn(ToHost sent) {
    return (Keyed) sent.message().content();
  }

  String entityId() {
    return sent.message().entityId();
  }

  CommandKey key() {
    return keyed.keying().getKey();
  }

  /** Returns whether a copy comes from the same ask as one that waits here already. */
  boolean isOf(ToHost copy) {
    Object asker = copy.message().sender();
    return Objects.equals(asker, sent.message().sender())
        || repeats.stream().anyMatch(it -> Objects.equals(asker, it.message().sender()));
  }

  /** Returns whether no copy of the command is awaited any more. */
  boolean isGivenUp(long nowNanos) {
    return keyed.isDelivery()
        ? isAbandoned(nowNanos)
        : repeats.isEmpty() && nowNanos - deadlineNanos > 0;
  }

  /**
   * Returns whether the ticket is too old. The entity may have lost the command, as a full stash
   * does. A handler may be slow, and a stashed ask may be wanted although nobody awaits its reply.
   */
  boolean hasExpired(long nowNanos) {
    if (keyed.isDelivery() && stage.isAtEntity()) { // a second envelope would wait beside the first
      return (envelope == null ? isAbandoned(nowNanos) : envelope.isLost)
          || (stage == Stage.DELIVERED
              && nowNanos - deliveredNanos > RowLimits.SHORT_RETENTION.toNanos());
    } else if (key().hasTimer() && stage.isBeforeHandler()) { // a new ticket would lose its place
      return isAbandoned(nowNanos);
    }
    boolean mayTakeLong = stage == Stage.HANDLING || (stage == Stage.STASHED && repeats.isEmpty());
    return !stage.isWriting() && nowNanos - deadlineNanos > (mayTakeLong ? LONG_NANOS : 0);
  }

  /** Returns the answer that a receipt gives to a copy of the command. */
  static KeyedAnswer answer(Receipt receipt, ToHost copy) {
    return KeyedAnswer.fromReceipt(receipt, keyedIn(copy).keying());
  }
}
