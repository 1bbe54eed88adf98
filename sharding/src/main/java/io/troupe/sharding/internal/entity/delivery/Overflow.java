package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import java.util.HashSet;
import java.util.Set;

/**
 * Any number of receivers whose deliveries wait on disk until there is room for their queues. They
 * are read again in the order of the index. A receiver that a filter takes for one of them waits in
 * that order, too.
 *
 * <p>There are two filters, so that receivers are forgotten also if the overflow never ends: the
 * older filter goes when all its deliveries have been read again.
 */
final class Overflow {
  /** The queues that have come back, and have taken nothing else. */
  final Set<ReceiverQueue> returned = new HashSet<>();

  private ReceiverFilter older;
  private ReceiverFilter newer;
  private DuePlace lastOfOlder = DuePlace.BEFORE_ALL;
  private DuePlace lastOfNewer = DuePlace.BEFORE_ALL;
  private DuePlace first = DuePlace.AFTER_ALL;

  Overflow(ReceiverFilter empty) {
    this.older = empty;
    this.newer = empty.next();
  }

  /** Leaves the deliveries of a receiver on disk, from one place up to and including another. */
  void add(String receiver, DuePlace from, DuePlace to) {
    newer.add(receiver);
    first = first.min(from);
    lastOfNewer = lastOfNewer.max(to);
  }

  boolean mayHave(String receiver) {
    return newer.mayHave(receiver) || older.mayHave(receiver);
  }

  boolean isEmpty() {
    return older.isEmpty() && newer.isEmpty();
  }

  /** Returns whether deliveries wait, and at most so many returned queues are left. */
  boolean needsRead(int maxReturned) {
    return !isEmpty() && returned.size() <= maxReturned;
  }

  /** Returns the place from which to read again; {@link DuePlace#AFTER_ALL} if there is none. */
  DuePlace first() {
    return first;
  }

  /** The deliveries before a place are about to get queues, or to be added again. */
  void readUntil(DuePlace place) {
    first = place;
  }

  /** Forgets the receivers whose deliveries have all been read again. */
  void forgetRead() {
    if (lastOfOlder.max(lastOfNewer).isBefore(first)) {
      clear();
    } else if (lastOfOlder.isBefore(first)) {
      dropOlder();
    }
  }

  void clear() {
    dropOlder();
    dropOlder();
    first = DuePlace.AFTER_ALL;
  }

  private void dropOlder() {
    older = newer;
    lastOfOlder = lastOfNewer;
    newer = newer.next();
    lastOfNewer = DuePlace.BEFORE_ALL;
  }
}
