package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import java.util.List;

/** The ticket of a timer. It stays open where a send's would close, so that timers keep order. */
final class TimerTicket extends DeliveryTicket {

  TimerTicket(EntityTickets entity, ToHost sent) {
    super(entity, sent);
  }

  @Override
  boolean takeFurtherRoom(StashedTimers further) {
    return envelope().filter(further::add).isPresent();
  }

  @Override
  boolean isVoidedBy(List<TimerChange> changes) {
    return stage().isBeforeHandler()
        && changes.stream()
            .filter(it -> it.getGivesUp().isEmpty())
            .anyMatch(it -> it.getName().equals(key().getTimer().getName()));
  }

  /** Later timers may pass one whose own command has failed. */
  @Override
  KeyedAnswer failure(String why) {
    return new KeyedAnswer(super.failure(why).outcome().toBuilder().setIsOwnFailure(true).build());
  }

  @Override
  void interrupt(KeyedAnswer why) {
    if (stage() != Stage.STASHED) {
      answerAttempt(why);
    }
    putOff();
  }

  @Override
  boolean hasExpired() {
    return stage().isBeforeHandler() ? isAbandoned() : super.hasExpired();
  }
}
