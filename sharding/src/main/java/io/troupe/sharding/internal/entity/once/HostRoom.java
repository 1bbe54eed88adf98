package io.troupe.sharding.internal.entity.once;

import java.util.HashSet;
import java.util.Set;

/**
 * Counts the commands with keys that wait at one host. Guarded by the lock of its {@link Tickets}.
 */
final class HostRoom {
  private final int maxCommands;
  private int commands;

  /** The open sends and timers that have been in a stash, where they may wait for ever. */
  private final Set<DeliveryTicket> stashed = new HashSet<>();

  /**
   * @param maxCommands that may wait, repeats included
   */
  HostRoom(int maxCommands) {
    this.maxCommands = maxCommands;
  }

  boolean isFull() {
    return commands >= maxCommands;
  }

  void addCommands(int count) {
    commands += count;
  }

  /** With one attempt each, stashed sends and timers leave half of the room to other commands. */
  private int maxStashed() {
    return Math.max(Arrivals.MAX_ADMITTED, maxCommands / 4);
  }

  /** Entities with many stashed timers leave room for the first few of other entities. */
  boolean canSpareStash(DeliveryTicket ticket) {
    return stashed.contains(ticket) || stashed.size() < maxStashed() / 2;
  }

  /** Returns whether a ticket has got room to wait in a stash. */
  boolean stash(DeliveryTicket ticket) {
    return stashed.contains(ticket) || (stashed.size() < maxStashed() && stashed.add(ticket));
  }

  void unstash(DeliveryTicket ticket) {
    stashed.remove(ticket);
  }
}
