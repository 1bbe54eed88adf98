package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.proto.store.ChangedTopics;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.PromiseRounds;
import io.troupe.sharding.internal.shard.client.PromiseRounds.Promise;
import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;

/**
 * Follows one shard for all live queries of this node, so that an idle query reads nothing. It
 * hears of changes from this node's replica at once, and asks the shard for them at each refresh.
 * It knows up to which offset it has heard of all changes. Thread-safe.
 */
final class ChangeFeed {
  /** A shard is told to pass an offset only if it has not moved for so long, or is still behind. */
  private static final Duration PASS_INTERVAL = Duration.ofMillis(50);

  /** Queries are woken in this order, so that a seed repeats a simulation. */
  private static final Comparator<Subscription> OLDEST_FIRST =
      Comparator.comparingLong(Subscription::number);

  private static final CompletionStage<Void> KNOWN = CompletableFuture.allOf();

  private record Waiter(long offset, CompletableFuture<Done> passed) {}

  private final Shard shard;
  private final Function<Integer, Set<Subscription>> subscribersOf;
  private final PromiseRounds promises;
  private final NodeRun run;
  private final Duration passInterval;
  private final Set<Cursor> cursors = new LinkedHashSet<>();

  /** At most one for each live query. */
  private final List<Waiter> waiters = new ArrayList<>();

  private long passed;

  /** The shard never has an offset beyond {@link #passed} and up to this one. */
  private long promised;

  private long movedAtNanos;
  private boolean isRefreshing;
  private boolean isPassing;

  /**
   * @param subscribersOf the queries of this node that wait for a topic
   */
  ChangeFeed(
      Shard shard,
      Function<Integer, Set<Subscription>> subscribersOf,
      PromiseRounds promises,
      NodeRun run) {
    this.shard = shard;
    this.subscribersOf = subscribersOf;
    this.promises = promises;
    this.run = run;
    this.passInterval = run.hasTestClock() ? Duration.ofNanos(1) : PASS_INTERVAL;
    this.movedAtNanos = run.clock().getAsLong() - passInterval.toNanos();
  }

  /** The progress of one query in this shard. Its fields are guarded by the feed's lock. */
  final class Cursor implements ShardCursor {
    private final Subscription query;

    /** The query has read all that it wants up to this offset. */
    private long readTo;

    /** Between this offset and {@link #passed}, nothing was written that the query wants. */
    private long changedTo;

    /** Whether the last page was not the end, or none was read yet. */
    private boolean hasMore = true;

    /** Whether any page was the end, so that all further items are younger than the query. */
    private boolean hasCaughtUp;

    Cursor(Subscription query, long after) {
      this.query = query;
      this.readTo = after;
    }

    /**
     * Begins to follow. The query's topics must be registered before, or a change could be missed.
     */
    void open() {
      synchronized (ChangeFeed.this) {
        changedTo = Math.max(changedTo, passed);
        cursors.add(this);
        shard.link().watch(ChangeFeed.this::onChanges);
        shard.group().setWatched(true);
        if (isRefreshing) {
          return;
        }
        isRefreshing = true;
      }
      refresh();
    }

    void close() {
      synchronized (ChangeFeed.this) {
        cursors.remove(this);
        if (cursors.isEmpty()) {
          shard.link().watch(null);
          shard.group().setWatched(false);
        }
      }
    }

    @Override
    public Shard shard() {
      return shard;
    }

    @Override
    public boolean isBehind() {
      synchronized (ChangeFeed.this) {
        return hasMore || readTo < changedTo;
      }
    }

    @Override
    public long completeTo() {
      synchronized (ChangeFeed.this) {
        return isBehind() ? readTo : Math.max(readTo, knownTo());
      }
    }

    @Override
    public CompletionStage<Done> awaitPassed(long offset) {
      return ChangeFeed.this.awaitPassed(offset);
    }

    /**
     * Reads the next page: from this node's replica, unless that lacks what the feed has heard of.
     * A deletion passes no offset, so what is older than the query is read linearizably (I111).
     */
    @Override
    public CompletionStage<Page> read(Query next) {
      long wanted;
      boolean mayBeStale;
      synchronized (ChangeFeed.this) {
        wanted = changedTo;
        mayBeStale = hasCaughtUp;
      }
      CompletionStage<Page> page =
          !mayBeStale || !shard.isHere()
              ? shard.read(next)
              : shard
                  .readHere(next)
                  .thenCompose(here ->
                      here.getPassed() >= wanted
                          ? CompletableFuture.completedStage(here)
                          : shard.read(next));
      return page.thenApply(it -> advance(it, wanted, next.hasByOffset()));
    }

    private Page advance(Page page, long wanted, boolean isByOffset) {
      synchronized (ChangeFeed.this) {
        hasMore = !page.getIsEnd();
        hasCaughtUp |= !hasMore;
        if (isByOffset) {
          readTo = Math.max(readTo, page.getCompleteTo());
        } else if (!hasMore) {
          readTo = Math.max(readTo, Math.max(wanted, page.getPassed()));
        }
      }
      return page;
    }

    /** Something for the query may lie between {@link #passed} and an offset. */
    private void changed(long to, Set<Subscription> toWake) {
      readTo = completeTo();
      changedTo = Math.max(changedTo, to);
      if (isBehind()) {
        toWake.add(query);
      }
    }
  }

  private void onChanges(ChangedTopics changes) {
    Set<Subscription> toWake = new TreeSet<>(OLDEST_FIRST);
    List<Waiter> served;
    synchronized (this) {
      if (changes.getTo() <= passed) {
        return;
      }
      if (changes.getAfter() > passed) { // nobody knows any more what was written in between
        cursors.forEach(cursor -> cursor.changed(changes.getAfter(), toWake));
      }
      for (int i = 0; i < changes.getTopicsCount(); i++) {
        for (Subscription query : subscribersOf.apply(changes.getTopics(i))) {
          query.cursorOf(shard).ifPresent(cursor -> cursor.changed(changes.getTo(), toWake));
        }
      }
      passed = changes.getTo();
      served = moved();
    }
    toWake.forEach(Subscription::wake);
    served.forEach(waiter -> waiter.passed().complete(Done.getInstance()));
  }

  /** A promise counts only when the feed has heard of all that came before it. */
  private void onPromise(Promise promise) {
    List<Waiter> served;
    synchronized (this) {
      if (promise.after() > passed) {
        return;
      }
      promised = Math.max(promised, promise.upTo());
      served = moved();
    }
    served.forEach(waiter -> waiter.passed().complete(Done.getInstance()));
  }

  /** Notes that more is known, and takes out the waiters for which that is enough. */
  private synchronized List<Waiter> moved() {
    movedAtNanos = run.clock().getAsLong();
    List<Waiter> served = new ArrayList<>();
    waiters.removeIf(waiter -> waiter.offset() <= knownTo() && served.add(waiter));
    return served;
  }

  /** Returns the offset up to which the feed has heard of all changes that there will ever be. */
  private synchronized long knownTo() {
    return Math.max(passed, promised);
  }

  private synchronized long passed() {
    return passed;
  }

  private CompletionStage<Void> ask(boolean mayBeStale) {
    return shard.changesAfter(passed(), mayBeStale).thenAccept(this::onChanges);
  }

  private void refresh() {
    Optional<Duration> interval;
    synchronized (this) {
      interval = cursors.stream().map(it -> it.query.refreshInterval()).min(Duration::compareTo);
      isRefreshing = interval.isPresent();
    }
    interval.ifPresent(pause ->
        ask(true)
            .whenComplete((done, failure) -> {
              if (failure != null) {
                haveAllRead();
              }
              shard.schedule(pause, this::refresh);
            }));
  }

  /** The shard does not answer. Each query finds that out by itself, and fails if it lasts. */
  private void haveAllRead() {
    Set<Subscription> toWake = new TreeSet<>(OLDEST_FIRST);
    synchronized (this) {
      for (Cursor cursor : cursors) {
        cursor.changed(passed, toWake);
        cursor.hasMore = true;
        toWake.add(cursor.query);
      }
    }
    toWake.forEach(Subscription::wake);
  }

  /** A busy shard passes an offset by itself. An idle one is asked once for all queries. */
  private CompletionStage<Done> awaitPassed(long offset) {
    Waiter waiter = new Waiter(offset, new CompletableFuture<>());
    long pauseNanos;
    synchronized (this) {
      if (offset <= knownTo()) {
        return CompletableFuture.completedStage(Done.getInstance());
      }
      waiters.add(waiter);
      if (isPassing) {
        return waiter.passed();
      }
      isPassing = true;
      pauseNanos = movedAtNanos + passInterval.toNanos() - run.clock().getAsLong();
    }
    if (pauseNanos > 0) {
      shard.schedule(Duration.ofNanos(pauseNanos), this::pass);
    } else {
      pass();
    }
    return waiter.passed();
  }

  private void pass() {
    long needed;
    synchronized (this) {
      needed = waiters.stream().mapToLong(Waiter::offset).max().orElse(0);
      isPassing = needed > 0;
    }
    if (needed == 0) {
      return;
    }
    promises
        .ask(shard, needed)
        .thenCompose(promise -> promise.map(this::accept).orElseGet(() -> passByWrite(needed)))
        .whenComplete((done, failure) -> {
          if (failure != null) {
            failWaiters(failure);
          }
          if (goesOnPassing()) {
            shard.schedule(passInterval, this::pass);
          }
        });
  }

  private synchronized boolean goesOnPassing() {
    isPassing = !waiters.isEmpty();
    return isPassing;
  }

  private CompletionStage<Void> accept(Promise promise) {
    return (passed() >= promise.after() ? KNOWN : ask(false)).thenRun(() -> onPromise(promise));
  }

  private CompletionStage<Void> passByWrite(long needed) {
    return (shard.isHere() ? KNOWN : ask(false))
        .thenCompose(asked ->
            passed() >= needed
                ? KNOWN
                : shard
                    .passAndReserve(needed, run.currentMicros())
                    .thenCompose(done -> ask(false)));
  }

  private void failWaiters(Throwable failure) {
    List<Waiter> failed;
    synchronized (this) {
      failed = List.copyOf(waiters);
      waiters.clear();
    }
    failed.forEach(waiter -> waiter.passed().completeExceptionally(failure));
  }
}
