package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
    /** In a confirmation round, or waiting for the entity's next incarnation. */
    WAITING,
    /** In the entity's mailbox or stash, or its write has failed. */
    DELIVERED,
    /** The command handler has it, or the write is on its way to the plugin. */
    HANDLING,
    WRITING,
    /** Stored, and the entity has not sent the reply yet. */
    STORED,
    CLOSED
  }

  /** The message that an entity gets. It counts only while it is its ticket's latest. */
  static final class Envelope implements NoSerializationVerificationNeeded {
    final Ticket ticket;

    /** What an interceptor has passed on. Only the entity's actor uses it. */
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

  Stage stage = Stage.WAITING;
  long deadlineNanos;
  boolean needsLookUp;
  boolean isStashed;

  /** Whether the actor that wrote is gone, and cannot send the reply. */
  boolean isOrphan;

  @Nullable Envelope envelope;
  Receipt receipt = Receipt.getDefaultInstance();

  Ticket(ToHost sent, long nowNanos) {
    this.sent = sent;
    this.keyed = keyedIn(sent);
    this.deadlineNanos = nowNanos + keyed.timeoutNanos();
    this.needsLookUp = !keyed.keying().getIsFirst();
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
    return repeats.isEmpty() && nowNanos - deadlineNanos > 0;
  }

  /**
   * Returns whether the ticket is too old. The entity may have lost the command, as a full stash
   * does. A handler may be slow, and a stashed ask may be wanted although nobody awaits its reply.
   */
  boolean hasExpired(long nowNanos) {
    boolean mayTakeLong =
        stage == Stage.HANDLING || (isStashed && !keyed.isDelivery() && repeats.isEmpty());
    return stage != Stage.WRITING && nowNanos - deadlineNanos > (mayTakeLong ? LONG_NANOS : 0);
  }

  /** Returns the answer that a receipt gives to a copy of the command. */
  static KeyedAnswer answer(Receipt receipt, ToHost copy) {
    return KeyedAnswer.fromReceipt(receipt, keyedIn(copy).keying());
  }
}
