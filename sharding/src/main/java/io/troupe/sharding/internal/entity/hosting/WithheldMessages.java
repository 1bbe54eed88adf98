package io.troupe.sharding.internal.entity.hosting;

import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * The messages that wait while their entity has a send or a timer that is likely to throw, or rests
 * for a mend. In the entity's mailbox or stash, they would be lost. Belongs to the host.
 */
final class WithheldMessages {
  private final int maxMessages;
  private final Predicate<String> isEndangered;
  private final Map<String, List<ToHost>> held = new LinkedHashMap<>();
  private int messages;

  /**
   * @param maxMessages of all entities. Beyond that, messages go to their entity despite the risk
   * @param isEndangered says of an entity's id whether the entity's messages must wait now
   */
  WithheldMessages(int maxMessages, Predicate<String> isEndangered) {
    this.maxMessages = maxMessages;
    this.isEndangered = isEndangered;
  }

  /** Takes a message for an entity. Returns the messages that go to that entity now, in order. */
  List<ToHost> pass(ToHost sent) {
    String entityId = sent.message().entityId();
    if (!held.containsKey(entityId) && !isEndangered.test(entityId)) {
      return List.of(sent);
    }
    held.computeIfAbsent(entityId, id -> new ArrayList<>()).add(sent);
    return ++messages > maxMessages ? take(entityId) : List.of();
  }

  /** Returns the messages of an entity in order, unless they must wait on. */
  List<ToHost> release(String entityId) {
    return isEndangered.test(entityId) ? List.of() : take(entityId);
  }

  List<String> entityIds() {
    return List.copyOf(held.keySet());
  }

  /** Returns the messages of an entity in order, and forgets them. */
  List<ToHost> take(String entityId) {
    List<ToHost> taken = Objects.requireNonNullElse(held.remove(entityId), List.of());
    messages -= taken.size();
    return taken;
  }
}
