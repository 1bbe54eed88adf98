package io.troupe.sharding.internal.entity.once;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Lets only a few sends and timers into one entity's mailbox at a time. So an entity to which
 * thousands send still answers other commands soon, and its stash does not overflow. Guarded by its
 * {@link Tickets}.
 */
final class Arrivals {
  static final int MAX_ADMITTED = 32;

  private final Set<Ticket> admitted = new HashSet<>();
  private final Set<Ticket> queued = new LinkedHashSet<>();

  /** Returns whether a new ticket may go on now. If not, {@link #admitMore} returns it later. */
  boolean add(Ticket ticket) {
    boolean hasRoom = queued.isEmpty() && admitted.size() < MAX_ADMITTED;
    (hasRoom ? admitted : queued).add(ticket);
    return hasRoom;
  }

  /** A ticket is closed or stashed. Returns whether it is time for {@link #admitMore}. */
  boolean remove(Ticket ticket) {
    queued.remove(ticket);
    return admitted.remove(ticket) && !queued.isEmpty() && admitted.size() <= MAX_ADMITTED / 2;
  }

  List<Ticket> admitMore() {
    List<Ticket> next = queued.stream().limit(MAX_ADMITTED - admitted.size()).toList();
    next.forEach(queued::remove);
    admitted.addAll(next);
    return next;
  }
}
