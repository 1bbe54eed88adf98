package io.troupe.sharding.internal.entity.once;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Lets only a few sends, or a few timers, into one entity's mailbox at a time, and only a few into
 * its stash. So an entity to which thousands send still answers other commands soon, and its stash
 * does not overflow. {@link StashedTimers} has further room for timers. Guarded by its {@link
 * Tickets}.
 */
final class Arrivals {
  static final int MAX_ADMITTED = 32;

  /** On their way to the command handler, or being written. */
  private final Set<DeliveryTicket> admitted = new HashSet<>();

  private final Set<DeliveryTicket> queued = new LinkedHashSet<>();

  /** Those that are in the stash, or for which room is kept there. */
  private final Set<DeliveryTicket> withRoom = new HashSet<>();

  /** Those that the entity wanted to stash before. They are queued when the stash has room. */
  private final Set<DeliveryTicket> awaitingRoom = new LinkedHashSet<>();

  /** Returns whether a new ticket may go on now. If not, {@link #admitMore} returns it later. */
  boolean add(DeliveryTicket ticket) {
    if (ticket.awaitsRoom() && !takeRoom(ticket)) {
      awaitingRoom.add(ticket);
      return false;
    }
    boolean goesOn = queued.isEmpty() && admitted.size() < MAX_ADMITTED;
    (goesOn ? admitted : queued).add(ticket);
    return goesOn;
  }

  private boolean takeRoom(DeliveryTicket ticket) {
    return withRoom.contains(ticket) || (withRoom.size() < MAX_ADMITTED && withRoom.add(ticket));
  }

  /** Returns whether a ticket may go into the stash. */
  boolean stash(DeliveryTicket ticket) {
    admitted.remove(ticket);
    return takeRoom(ticket);
  }

  /** Shows a ticket to the entity although the stash is full: the entity may take this one. */
  void stopWaiting(DeliveryTicket ticket) {
    if (awaitingRoom.remove(ticket)) {
      queued.add(ticket);
    }
  }

  /** A ticket is closed. An entity that has handled one may take the next, too. */
  void remove(DeliveryTicket ticket, boolean isHandled) {
    queued.remove(ticket);
    admitted.remove(ticket);
    awaitingRoom.remove(ticket);
    if ((withRoom.remove(ticket) || isHandled) && !awaitingRoom.isEmpty()) {
      DeliveryTicket next = awaitingRoom.iterator().next();
      takeRoom(next);
      stopWaiting(next);
    }
  }

  /** Returns whether it is time for {@link #admitMore}. */
  boolean hasMore() {
    return !queued.isEmpty() && admitted.size() <= MAX_ADMITTED / 2;
  }

  List<DeliveryTicket> admitMore() {
    List<DeliveryTicket> next = queued.stream().limit(MAX_ADMITTED - admitted.size()).toList();
    next.forEach(queued::remove);
    admitted.addAll(next);
    return next;
  }
}
