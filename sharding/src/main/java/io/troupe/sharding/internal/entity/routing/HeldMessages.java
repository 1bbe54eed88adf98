package io.troupe.sharding.internal.entity.routing;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Messages that wait for a place to go to, in the order of their numbers. Belongs to a region. */
final class HeldMessages {
  private static final Comparator<EntityMessage> BY_TIMER =
      Comparator.comparing(
          message -> (Keyed) message.content(),
          Comparator.comparingLong(Keyed::dueMillis)
              .thenComparingLong(it -> it.keying().getKey().getTimer().getNumber()));

  private final PriorityQueue<EntityMessage> held =
      new PriorityQueue<>(Comparator.comparingLong(EntityMessage::number));

  /** Asks with a key wait until their own timeout, also beyond the time for other messages. */
  private final PriorityQueue<EntityMessage> overdue = new PriorityQueue<>(held.comparator());

  private final Backlog backlog;

  HeldMessages(Backlog backlog) {
    this.backlog = backlog;
  }

  /** Holds a message, or drops it if the region has no room. */
  void add(EntityMessage message) {
    if (backlog.admit(message)) {
      held.add(message);
    }
  }

  int size() {
    return held.size() + overdue.size();
  }

  boolean isEmpty() {
    return held.isEmpty() && overdue.isEmpty();
  }

  /** Gives the oldest messages to {@code next}, which must not add any. Drops abandoned asks. */
  void drainTo(int most, Consumer<EntityMessage> next) {
    int given = 0;
    while (given < most && !isEmpty()) {
      backlog.release();
      boolean isOverdueFirst =
          !overdue.isEmpty()
              && (held.isEmpty() || overdue.element().number() < held.element().number());
      EntityMessage message = (isOverdueFirst ? overdue : held).remove();
      if (backlog.isAbandoned(message)) {
        backlog.drop(
            message, "their asks have timed out while they waited for their shard's leader");
      } else {
        given++;
        next.accept(message);
      }
    }
  }

  /** Fails the sends and timers among the messages. They wait in their shards. */
  void failDeliveries(String why) {
    held.removeIf(message -> {
      boolean isDelivery = isDelivery(message);
      if (isDelivery) {
        backlog.release();
        KeyedAnswer.failed(why).sendFor(message);
      }
      return isDelivery;
    });
  }

  /**
   * Lets each entity's timers trade their numbers, so that a new host gets them by their times. The
   * attempts of stashed timers are renewed in any order. The timers go to {@link #overdue}, as the
   * other messages must stay in the order of their age.
   */
  void sortTimers() {
    Map<String, List<EntityMessage>> byEntity =
        Stream.concat(held.stream(), overdue.stream())
            .filter(HeldMessages::isTimer)
            .collect(Collectors.groupingBy(EntityMessage::entityId));
    held.removeIf(HeldMessages::isTimer);
    overdue.removeIf(HeldMessages::isTimer);
    for (List<EntityMessage> timers : byEntity.values()) {
      Iterator<Long> numbers = timers.stream().map(EntityMessage::number).sorted().iterator();
      timers.stream()
          .sorted(BY_TIMER)
          .forEachOrdered(timer -> overdue.add(timer.withNumber(numbers.next())));
    }
  }

  private static boolean isDelivery(EntityMessage message) {
    return message.content() instanceof Keyed keyed && keyed.isDelivery();
  }

  private static boolean isTimer(EntityMessage message) {
    return message.content() instanceof Keyed keyed && keyed.keying().getKey().hasTimer();
  }

  /** Drops the messages that have waited too long. */
  void expire(String why) {
    while (!held.isEmpty() && backlog.hasExpired(held.element().sinceNanos())) {
      EntityMessage late = held.remove();
      if (late.isKeyedAsk()) {
        overdue.add(late);
      } else {
        backlog.release();
        backlog.drop(late, why);
      }
    }
    while (!overdue.isEmpty() && backlog.isGivenUp(overdue.element())) {
      backlog.release();
      EntityMessage late = overdue.remove();
      if (!isDelivery(late)) { // the shard of a send or timer notices the timeout itself
        backlog.drop(late, why);
      }
    }
  }
}
