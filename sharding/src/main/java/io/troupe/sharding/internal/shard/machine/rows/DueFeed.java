package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.rows.PausedCalls;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells a shard's leader what its replica has in the indexes of due times. Changes and pages come
 * in one order, so no page is older than a change before it. A large delivery comes without its
 * command. Thread-safe.
 */
public final class DueFeed {
  /** A reader that is further behind must read the indexes again. */
  private static final int MAX_UNREAD = 16_384;

  /** A fact about the indexes. */
  public sealed interface Item {}

  /** A delivery has entered the indexes, has left them, or has changed. */
  public record Change(@Nullable Delivery before, @Nullable Delivery after) implements Item {}

  /** An index has exactly these deliveries, from one place up to but not including another. */
  public record Range(DueOrder index, DuePlace from, DuePlace until, List<Delivery> deliveries)
      implements Item {
    public boolean covers(DuePlace place) {
      return !place.isBefore(from) && place.isBefore(until);
    }
  }

  /** Changes are missing, or the state was replaced: all earlier items count no more. */
  public record Gap() implements Item {}

  private volatile @Nullable Runnable reader;
  private volatile PausedCalls paused = PausedCalls.getDefaultInstance();
  private List<Item> unread = new ArrayList<>();
  private long passed;
  private long passedAsRead;
  private boolean hasFollowers;

  /**
   * Sets who is told that there are items, on the replica's thread.
   *
   * @param wake must return at once; null for nobody
   */
  public synchronized void watch(@Nullable Runnable wake) {
    reader = wake;
    unread = new ArrayList<>();
  }

  boolean isWatched() {
    return reader != null;
  }

  synchronized void publish(List<Item> items, long passedOffset, boolean hasFollowersNow) {
    Runnable told = reader;
    boolean isNews = !items.isEmpty() || (hasFollowersNow && !hasFollowers);
    passed = passedOffset;
    hasFollowers = hasFollowersNow;
    if (told != null && isNews) {
      unread.addAll(items);
      if (unread.size() > MAX_UNREAD) {
        unread = new ArrayList<>(List.of(new Gap()));
      }
      told.run();
    }
  }

  void publish(PausedCalls now) {
    boolean isNews = !now.equals(paused);
    paused = now;
    Runnable told = reader;
    if (told != null && isNews) {
      told.run();
    }
  }

  /** Returns the kinds of call that the replica has as paused. No item is newer. */
  public PausedCalls paused() {
    return paused;
  }

  /** Returns the items after those of the last call. */
  public synchronized List<Item> take() {
    passedAsRead = passed;
    if (unread.isEmpty()) {
      return List.of();
    }
    List<Item> items = unread;
    unread = new ArrayList<>();
    return items;
  }

  /** Returns the latest offset at which the indexes were as the items taken so far say. */
  public synchronized long passed() {
    return unread.isEmpty() ? passed : passedAsRead;
  }

  /** Returns whether any send waits behind an earlier one of its pair. */
  public synchronized boolean hasFollowers() {
    return hasFollowers;
  }
}
