package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.once.Ticket.Stage;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.jspecify.annotations.Nullable;

/**
 * The message that an entity gets for a command with a key. Through it, the entity and the plugins
 * tell the {@link Ticket} how the command fares. An envelope counts only while it is its ticket's
 * latest. Only {@link #open} runs users' code, and no method blocks. Thread-safe.
 */
final class KeyedEnvelope implements NoSerializationVerificationNeeded {
  final Ticket ticket;

  /** Whether Pekko has said that it has dropped this envelope. */
  volatile boolean isLost;

  private final Tickets tickets;
  private final long deliveredNanos;

  /** The command that an interceptor has passed on. Only the entity's actor uses it. */
  private @Nullable Object replacement;

  KeyedEnvelope(Ticket ticket) {
    this.ticket = ticket;
    this.tickets = ticket.entity.lock();
    this.deliveredNanos = ticket.entity.nowNanos();
  }

  /** Returns the command, for users' code. Throws what its serializer throws. */
  Object open(PayloadCodec codec) {
    Object command = replacement == null ? ticket.keyed.command() : replacement;
    Object opened = command instanceof Serialized bytes ? codec.deserialize(bytes) : command;
    ticket.seenByHandler();
    return opened;
  }

  void replace(Object command) {
    replacement = command;
  }

  long ageNanos() {
    return ticket.entity.nowNanos() - deliveredNanos;
  }

  private boolean counts() {
    return ticket.stage() != Stage.CLOSED && equals(ticket.envelope().orElse(null));
  }

  private boolean isAtHandler() {
    return ticket.stage() == Stage.HANDLING && counts();
  }

  // The entity's side.

  /** Returns whether the command goes to the command handler now. */
  boolean take() {
    synchronized (tickets) {
      if (!ticket.stage().isAtEntity() || !counts() || ticket.entity.awaitsResend()) {
        tickets.wake(ticket.entity.id());
        return false;
      } else if (ticket.isAbandoned()) {
        ticket.close();
        return false;
      }
      ticket.moveTo(Stage.HANDLING);
      return true;
    }
  }

  /** The handler wants to stash the command. Returns whether it may. */
  boolean stash(StashedTimers further) {
    synchronized (tickets) {
      boolean may = isAtHandler() && ticket.stash(further);
      if (!may) {
        further.remove(this);
      }
      return may;
    }
  }

  boolean isStashed() {
    synchronized (tickets) {
      return ticket.stage() == Stage.STASHED;
    }
  }

  void unhandled() {
    synchronized (tickets) {
      if (isAtHandler()) {
        ticket.unhandled();
      }
    }
  }

  /** The command has failed, and is not tried again by the host. */
  void fail(String why) {
    synchronized (tickets) {
      if (counts()) {
        ticket.fail(why);
      }
    }
  }

  /** Users' code has thrown. That may also be in a later replay, when the write has begun. */
  void threw(Throwable thrown) {
    String what = thrown.toString();
    synchronized (tickets) {
      if (isAtHandler()) {
        ticket.crashed(what);
      }
    }
  }

  /** The entity sends the reply itself, now that the write is stored. */
  void replied() {
    synchronized (tickets) {
      if (ticket.stage() == Stage.STORED) {
        ticket.close();
      }
    }
  }

  // The side of the write.

  /** Returns whether the command's write may begin. */
  boolean beginWrite() {
    synchronized (tickets) {
      boolean may = isAtHandler();
      if (may) {
        ticket.moveTo(Stage.WRITING);
      }
      return may;
    }
  }

  /**
   * The command's write is stored.
   *
   * @param isReplyToCome whether {@link #replied} follows, unless the entity stops
   */
  void stored(Receipt receipt, boolean isReplyToCome) {
    synchronized (tickets) {
      ticket.stored(receipt, isReplyToCome);
    }
  }

  /** The command's write is certain not to be stored, which fails the entity. */
  void writeRefused(String why) {
    synchronized (tickets) {
      if (counts()) {
        ticket.crashed(why);
      }
    }
  }

  /** The same, if the command is not to blame. */
  void writeRefusedForNow(String why) {
    synchronized (tickets) {
      if (counts()) {
        ticket.writeRefusedForNow(why);
      }
    }
  }

  /** The command's write may be stored or not. */
  void writeFailed(String why) {
    synchronized (tickets) {
      if (ticket.stage().isWriting() && counts()) {
        ticket.writeFailed(why);
      }
    }
  }

  @Override
  public String toString() {
    return "a command with a key";
  }
}
