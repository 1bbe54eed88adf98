package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.shard.machine.rows.WaitCause;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The ticket of a send or a timer. Its shard makes one attempt after the other until the command is
 * handled, and only the last attempt waits. {@link Arrivals} says when the entity gets the command,
 * or {@link Trials} if the command may throw.
 */
abstract sealed class DeliveryTicket extends Ticket permits SendTicket, TimerTicket {
  static final KeyedAnswer STASHED = KeyedAnswer.failed(WaitCause.stashed());
  private static final KeyedAnswer LOST =
      KeyedAnswer.interrupted(
          "the entity has not got to it: its mailbox or its stash is full, or it is blocked");

  /** The last attempt, until it is told why the command is not handled. */
  private @Nullable ToHost attempt;

  DeliveryTicket(EntityTickets entity, ToHost sent) {
    super(entity, sent);
    this.attempt = sent;
  }

  /** Returns whether the command has got room in a stash, beyond the first few of its kind. */
  abstract boolean takeFurtherRoom(StashedTimers further);

  private Arrivals arrivals() {
    return entity.arrivalsOf(key().getKindCase());
  }

  @Override
  final boolean mayGoOn() {
    return !FailingCommandPolicy.holdsBack(this) && arrivals().add(this);
  }

  private Optional<KeyedAnswer> suspicion() {
    return FailingCommandPolicy.of(this);
  }

  /** Returns the answer that says that this very command has failed. */
  KeyedAnswer failure(String why) {
    return KeyedAnswer.failed(why);
  }

  @Override
  final void fail(String why) {
    acquit();
    answerAll(failure(why));
  }

  @Override
  final void crashed(String why) {
    FailingCommandPolicy.crashed(this, failure(why), why);
  }

  /** The command has not failed by itself, so it is no suspect, and a timer keeps its place. */
  @Override
  final void writeRefusedForNow(String why) {
    answerAll(KeyedAnswer.interrupted(why));
  }

  /** A further attempt takes the place of the earlier ones. */
  @Override
  boolean addCopy(ToHost next) {
    forgetRepeats();
    addRepeat(next);
    attempt = next;
    waitAsLongAs(next);
    if (stage() == Stage.STASHED) { // an entity that waits for long is passivated now and then
      entity.forgiveStops();
    }
    entity.wake();
    if (!awaitsRoom()) {
      stopWaiting();
    }
    return needsLookUp(next);
  }

  @Override
  final Optional<ActorRef> asker() {
    return Optional.empty();
  }

  /** Returns whether an attempt waits for an entity that stashes. */
  final boolean awaitsRoom() {
    return attempt != null && keyedIn(attempt).keying().getAwaitsRoom();
  }

  /** Returns whether an attempt has waited for half of its timeout. */
  private boolean hasWaitedEnough() {
    return attempt != null && -overdueNanos() <= keyedIn(attempt).timeoutNanos() / 2;
  }

  /** The attempt waits no longer for an entity that stashes. */
  private void stopWaiting() {
    if (stage() == Stage.STASHED) {
      answerAttempt(STASHED);
    } else {
      arrivals().stopWaiting(this);
      entity.admitSoon();
    }
  }

  /**
   * Tells the attempt why the command is not handled, only once. The sender then offers the entity
   * its next send or timer, which may be what the entity awaits.
   */
  final void answerAttempt(KeyedAnswer why) {
    if (attempt != null) {
      why.sendFor(attempt.message());
      attempt = null;
    }
  }

  /**
   * Only a few sends and timers wait in a stash, which would drop them in silence if it overflowed.
   * The next attempts of the others wait for room.
   */
  @Override
  final boolean stash(StashedTimers further) {
    acquit();
    boolean hasFurtherRoom = takeFurtherRoom(further);
    if (!arrivals().stash(this) && !(hasFurtherRoom && entity.room().canSpareStash(this))) {
      answerAll(STASHED);
      return false;
    } else if (!entity.room().stash(this)) {
      fail(
          "the entity wants to stash it, but the stashes of its shard have used their part of"
              + " troupe.sharding.entities.max-held-messages");
      return false;
    }
    moveTo(Stage.STASHED);
    if (!awaitsRoom()) {
      answerAttempt(STASHED);
    }
    entity.admitSoon();
    return true;
  }

  @Override
  final void unhandled() {
    fail("the entity's command handler has returned unhandled()");
  }

  @Override
  final void stored(boolean isReplyToCome) {
    answerFromReceipt();
  }

  /** The ticket stays open, and so keeps its place, until the entity is asked for again. */
  final void putOff() {
    voidEnvelope();
    entity.putOffResend();
  }

  /** Returns whether there has been no attempt for long. The command may have been dropped. */
  @Override
  final boolean isAbandoned() {
    return overdueNanos() > RowLimits.SHORT_RETENTION.toNanos();
  }

  @Override
  final boolean isGivenUp() {
    return isAbandoned();
  }

  @Override
  final List<ToHost> expire() {
    if (stage().isAtEntity() && isLost()) {
      answerAll(LOST);
    } else if (stage().isBeforeHandler() && suspicion().isPresent()) {
      expireSuspect(suspicion().orElseThrow());
    } else if (!stage().isAtEntity() && hasExpired()) {
      close();
    } else if (awaitsRoom() && hasWaitedEnough()) {
      stopWaiting();
    }
    return List.of();
  }

  /**
   * An attempt hears the command's own cause before its timeout. An untried command keeps its place
   * until the next attempt, as it may be a good one.
   */
  private void expireSuspect(KeyedAnswer cause) {
    boolean keepsPlace = stage() != Stage.QUEUED || entity.trials().orElseThrow().isUntried(this);
    if (hasWaitedEnough() && keepsPlace) {
      answerAttempt(cause);
    } else if (hasWaitedEnough()
        || (!stage().isAtEntity() && overdueNanos() > Trials.MEMORY_NANOS)) {
      answerAll(cause);
    }
  }

  /** A timeout proves nothing: a second envelope would wait beside the first. */
  private boolean isLost() {
    return envelope()
        .map(it ->
            it.isLost
                || (stage() == Stage.DELIVERED
                    && it.ageNanos() > RowLimits.SHORT_RETENTION.toNanos()))
        .orElseGet(this::isAbandoned);
  }

  @Override
  final void close() {
    entity.room().unstash(this);

    arrivals().remove(this, stage().isWriting());
    entity.admitSoon();
    super.close();
  }
}
