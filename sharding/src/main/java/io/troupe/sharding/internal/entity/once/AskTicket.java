package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.once.Ticket.Stage;
import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.actor.ActorRef;

/** The ticket of an ask or a tell with a key. Each asker waits for the first copy's outcome. */
final class AskTicket extends Ticket {

  private volatile boolean isSeen;

  /** Whether a write has failed. It may be stored even after a look-up that has not found it. */
  private boolean mayBeStored;

  AskTicket(EntityTickets entity, ToHost sent) {
    super(entity, sent);
  }

  @Override
  boolean mayGoOn() {
    return !isOfCall() || !FailingCommandPolicy.holdsBack(this);
  }

  /** Troupe repeats the ask of a call, so one that throws gets trials, as a send does. */
  private boolean isOfCall() {
    return keyed.keying().getPauseMillis() > 0;
  }

  @Override
  boolean mayBeSuspected() {
    return isOfCall() && stage().isBeforeHandler() && stage() != Stage.STASHED;
  }

  @Override
  void crashed(String why) {
    if (isOfCall()) {
      FailingCommandPolicy.crashed(this, refusal(why), why);
    } else {
      fail(why);
    }
  }

  @Override
  void writeRefusedForNow(String why) {
    fail(why);
  }

  @Override
  boolean addCopy(ToHost copy) {
    if (stage() == Stage.STORED) {
      answerFromReceipt(copy);
    } else if (!hasAskerOf(copy)) {
      addRepeat(copy);
    }
    return false;
  }

  private boolean hasAskerOf(ToHost copy) {
    ActorRef asker = copy.message().sender();
    return Objects.equals(asker, sent.message().sender())
        || repeats().stream().anyMatch(it -> Objects.equals(asker, it.message().sender()));
  }

  @Override
  Optional<ActorRef> asker() {
    return Optional.ofNullable(sent.message().sender());
  }

  @Override
  boolean stash(StashedTimers further) {
    endTrial();
    moveTo(Stage.STASHED);
    return true;
  }

  private void endTrial() {
    if (isOfCall()) {
      acquit();
      entity.admitSoon();
    }
  }

  /** The ask gets no answer, unless a side effect gives one. */
  @Override
  void unhandled() {
    close();
  }

  @Override
  void seenByHandler() {
    isSeen = true;
  }

  @Override
  void writeFailed(String why) {
    mayBeStored = true;
    super.writeFailed(why);
  }

  /** Says no more than all tries of the command together prove. */
  @Override
  KeyedAnswer refusal(String why) {
    if (mayBeStored) {
      return KeyedAnswer.interrupted(
          "its write may be stored, and its next try has failed: " + why);
    }
    return isSeen ? KeyedAnswer.failed(why) : KeyedAnswer.unseen(keyed, why);
  }

  /** The first asker gets its reply from the entity, unless the entity has stopped. */
  @Override
  void stored(boolean isReplyToCome) {
    endTrial();
    if (stage() == Stage.ORPHANED && receipt().getHasPersisted()) {
      answerFromReceipt();
      return;
    }
    repeats().forEach(this::answerFromReceipt);
    forgetRepeats();
    if (isReplyToCome) {
      moveTo(Stage.STORED);
    } else {
      close();
    }
  }

  @Override
  boolean isGivenUp() {
    return repeats().isEmpty() && overdueNanos() > 0;
  }

  @Override
  List<ToHost> expire() {
    if (!hasExpired()) {
      return List.of();
    }
    close();
    return repeats();
  }
}
