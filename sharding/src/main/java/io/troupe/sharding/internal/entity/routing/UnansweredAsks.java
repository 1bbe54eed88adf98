package io.troupe.sharding.internal.entity.routing;

import io.troupe.persistence.Printable;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AskInterruptedException;
import io.troupe.sharding.internal.base.pekko.OpenAsk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The asks that a {@link Route} has sent, until they are answered or have timed out. Those with a
 * key go to the next host again. A plain one fails when its node is unreachable and another leads:
 * it is never sent again, as a missing answer proves nothing. Belongs to the region.
 */
final class UnansweredAsks {
  private static final int MIN_SIZE_TO_SWEEP = 64;

  /** An ask with a key has waited long after this time, and again whenever the time has doubled. */
  static final Duration LONG = Duration.ofSeconds(2);

  private record Sent(EntityMessage message, NodeId node, long atNanos, long patienceNanos) {}

  /** By the numbers of their messages. */
  private final Map<Long, Sent> atHost = new LinkedHashMap<>();

  /** Plain asks that hosts have got which the route uses no more. */
  private final Map<Long, Sent> atEarlierHosts = new LinkedHashMap<>();

  private int sizeToSweep = MIN_SIZE_TO_SWEEP;

  void add(EntityMessage ask, NodeId node, long nowNanos) {
    if (atHost.size() >= sizeToSweep) {
      sweep();
    }
    atHost.put(ask.number(), new Sent(ask, node, nowNanos, LONG.toNanos()));
  }

  /** Forgets the asks that have ended. */
  void sweep() {
    atHost.values().removeIf(sent -> sent.message().isAskOver());
    atEarlierHosts.values().removeIf(sent -> sent.message().isAskOver());
    sizeToSweep = Math.max(MIN_SIZE_TO_SWEEP, 2 * atHost.size());
  }

  boolean isEmpty() {
    return atHost.isEmpty() && atEarlierHosts.isEmpty();
  }

  /** Returns whether the present host has an ask with a key that came to the region before then. */
  boolean hasKeyedBefore(long nanos) {
    return atHost.values().stream()
        .anyMatch(sent -> sent.message().isKeyedAsk() && sent.message().sinceNanos() - nanos < 0);
  }

  /**
   * Gives {@code post} the asks with a key that have waited long: they or their replies may be
   * lost.
   */
  void remind(long nowNanos, Consumer<EntityMessage> post) {
    List<EntityMessage> reminders = new ArrayList<>();
    for (Map.Entry<Long, Sent> entry : atHost.entrySet()) {
      Sent sent = entry.getValue();
      if (sent.message().content() instanceof Keyed keyed
          && !keyed.isDelivery()
          && nowNanos - sent.atNanos() > sent.patienceNanos()) {
        entry.setValue(
            new Sent(sent.message(), sent.node(), sent.atNanos(), 2 * sent.patienceNanos()));
        reminders.add(repeat(sent.message(), keyed, true));
      }
    }
    reminders.forEach(post);
  }

  private static EntityMessage repeat(EntityMessage ask, Keyed keyed, boolean isReminder) {
    Objects.requireNonNull(ask.ask()).noteRepeat();
    return ask.withContent(keyed.repeated(isReminder));
  }

  /** Returns a message that has come back as it was sent, with its ask, and forgets it. */
  EntityMessage takeBack(EntityMessage returned) {
    for (Map<Long, Sent> asks : List.of(atHost, atEarlierHosts)) {
      Sent sent = asks.get(returned.number());
      if (sent != null && sent.message().sinceNanos() == returned.sinceNanos()) {
        asks.remove(returned.number());
        return sent.message();
      }
    }
    return returned;
  }

  /** The route leaves its host. Gives {@code again} the asks that the next host must get. */
  void leaveHost(Consumer<EntityMessage> again) {
    sweep();
    for (Sent sent : atHost.values()) {
      if (sent.message().content() instanceof Keyed keyed) {
        again.accept(repeat(sent.message(), keyed, false));
      } else {
        atEarlierHosts.put(sent.message().number(), sent);
      }
    }
    atHost.clear();
  }

  /** Fails the plain asks at earlier hosts whose node is unreachable and does not lead. */
  void interrupt(NodeId leader, Predicate<NodeId> isReachable, String type) {
    if (atEarlierHosts.isEmpty()) {
      return;
    }
    for (Iterator<Sent> each = atEarlierHosts.values().iterator(); each.hasNext(); ) {
      Sent sent = each.next();
      if (!sent.node().equals(leader) && !isReachable.test(sent.node())) {
        each.remove();
        OpenAsk ask = Objects.requireNonNull(sent.message().ask());
        if (!ask.isOver() && ask.isMadeTo(type, sent.message().entityId())) {
          ask.fail(
              new AskInterruptedException(
                  ("the outcome of an ask to an entity of type %s is unknown: its node %s is"
                          + " unreachable, and %s leads its shard now. An ask through"
                          + " entityRefOnce survives this")
                      .formatted(Printable.of(type), sent.node(), leader)));
        }
      }
    }
  }
}
