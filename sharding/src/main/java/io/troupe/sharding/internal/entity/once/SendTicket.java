package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.once.Ticket.Stage;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.proto.rows.KeyState;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.SendSeen;

/** The ticket of a send. Its receipt may have expired, so the ticket keeps what look-ups show. */
final class SendTicket extends DeliveryTicket {
  private static final KeyedAnswer READ_TOO_EARLY =
      KeyedAnswer.interrupted("receipts have expired while it was on its way, so it is read again");

  /** Whether a look-up has shown that this send was never handled, however long ago. */
  private volatile boolean isNeverHandled;

  SendTicket(EntityTickets entity, ToHost sent) {
    super(entity, sent);
  }

  @Override
  boolean isFirst(ToHost attempt) {
    return entity.firstAttempts().isFirst(keyedIn(attempt), entity.nowNanos());
  }

  @Override
  boolean addCopy(ToHost next) {
    entity.firstAttempts().note(keyedIn(next));
    return super.addCopy(next);
  }

  /**
   * A send is looked up as soon as an attempt comes, also if it waits on: later, receipts may have
   * expired after the attempt's read.
   */
  @Override
  @SuppressWarnings("ReferenceEquality") // an equal copy may have a later ticket
  boolean takesLookUpOf(ToHost copy) {
    boolean belongs = sent == copy || repeats().stream().anyMatch(it -> it == copy);
    return belongs && stage().isBeforeHandler() && !isNeverHandled;
  }

  @Override
  void notFound(KeyState state) {
    if (!state.getMayHaveExpired()) {
      isNeverHandled = state.hasMayHaveExpired();
    } else if (!stage().isAtEntity()) {
      answerAll(awaitsRoom() ? STASHED : READ_TOO_EARLY);
    }
  }

  /**
   * While a ticket is open, only a later host can handle its send, and that host's claim refuses
   * this host's writes. So a send that was never handled has no expired receipt, however long it
   * waits in a stash.
   */
  @Override
  void addKeyTo(Rows.Builder rows) {
    SendSeen seen = keyed.keying().getSeen();
    rows.setKey(key())
        .setSeen(isNeverHandled ? seen.toBuilder().setPassed(Long.MAX_VALUE).build() : seen);
  }

  @Override
  boolean takeFurtherRoom(StashedTimers further) {
    return false;
  }

  /** The send is left to its next attempt, which comes from a new read of its shard. */
  @Override
  void writeFailed(String why) {
    answerAll(KeyedAnswer.interrupted("its write has failed: " + why));
  }

  /** A send that the entity has stashed has passed the handler before. */
  @Override
  boolean mayBeSuspected() {
    return stage().isBeforeHandler() && stage() != Stage.STASHED && !awaitsRoom();
  }

  /** A stashed send has not failed. */
  @Override
  void interrupt(KeyedAnswer why) {
    if (stage() == Stage.STASHED) {
      putOff();
    } else {
      answerAll(why);
    }
  }
}
