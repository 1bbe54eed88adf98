package io.troupe.sharding.internal.shard.machine.views;

import io.troupe.sharding.internal.proto.views.KeptViewOrBuilder;

/** Says what the record of a view in a shard means, to the shard and to its leader. */
public final class ViewRecords {

  private ViewRecords() {}

  /** Returns whether no entity lacks its rows, but those that are left out. */
  public static boolean isReady(KeptViewOrBuilder view) {
    return !view.hasNextId() && view.getOutdated() == view.getLeftOut();
  }

  /** Returns the number of entities that have a mark of any kind. */
  public static long marksOf(KeptViewOrBuilder view) {
    return view.getOutdated() + view.getStale();
  }

  /** Returns whether another function than the leader's may have made rows that have no mark. */
  public static boolean needsStaleMarks(KeptViewOrBuilder view) {
    return hasOtherFunction(view) || view.hasStaleFrom();
  }

  /** Returns whether another function than the leader's may have made any rows. */
  public static boolean hasStaleRows(KeptViewOrBuilder view) {
    return needsStaleMarks(view) || view.getStale() > 0;
  }

  /** Returns whether the marking as stale has to begin, or to begin again. */
  static boolean hasOtherFunction(KeptViewOrBuilder view) {
    return view.getIsMixed() || view.getRowsFunction() != view.getLeaderFunction();
  }
}
