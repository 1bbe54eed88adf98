package io.troupe.sharding.internal.admin;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.base.EntitySettings;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.DueDeliveries;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.rows.PausedCalls;
import io.troupe.sharding.internal.proto.rows.ReadCalls;
import io.troupe.sharding.internal.proto.rows.ReadDue;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.records.PageBuilder;
import io.troupe.sharding.internal.shard.machine.rows.CallKinds;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import io.troupe.sharding.spi.DeliveryFilter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Finds one page of the store's stuck sends and timers. It reads each shard until that shard can
 * add nothing to the page, and keeps only the page. If the time ends before, the page ends where
 * the slowest shard is. Thread-safe.
 */
public final class StuckSearch {
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);
  private static final Pattern PLACE = Pattern.compile("([0-9]{1,19})-([0-9]{1,19})");

  /** A page, with the commands as they are stored. */
  public record Found(
      List<Delivery> items, boolean hasMore, Optional<String> next, List<Integer> silentShards) {}

  /** One index of one shard. */
  private record Source(Shard shard, DueOrder index) {
    DuePlace placeOf(Delivery delivery) {
      return index == DueOrder.FAILING ? DuePlace.firstOf(delivery) : DuePlace.of(delivery);
    }
  }

  private final List<Source> sources;
  private final DeliveryFilter filter;
  private final int limit;
  private final long dueBy;

  /** The page, and the first of the next. */
  private final NavigableMap<DuePlace, Delivery> oldest = new TreeMap<>();

  /** For each source that has answered, the first place that is not read. */
  private final Map<Source, DuePlace> unread = new HashMap<>();

  /** The shards that have paused calls, which are listed however young they are. */
  private final Map<Shard, PausedCalls> paused = new ConcurrentHashMap<>();

  private boolean isOver;

  private StuckSearch(Shards shards, DeliveryFilter filter, int limit, long dueBy) {
    this.filter = filter;
    this.limit = limit;
    this.dueBy = dueBy;

    // What fails for the first time enters the last index, so that index is asked last.
    List<DueOrder> indexes = List.of(DueOrder.UNTRIED, DueOrder.TIMED, DueOrder.FAILING);
    this.sources =
        shards.all().stream()
            .flatMap(shard -> indexes.stream().map(index -> new Source(shard, index)))
            .filter(source -> source.index() != DueOrder.TIMED || takesTimers(filter))
            .toList();
  }

  /** Only a timer has its first place in the index of times. */
  private static boolean takesTimers(DeliveryFilter filter) {
    return filter.call().isEmpty()
        && filter.kind().map(DeliveryFilter.Kind.TIMER::equals).orElse(true);
  }

  /**
   * Begins a search. The result completes on an internal thread.
   *
   * @param from the {@code next} of an earlier page
   * @return empty while this node does not know the shards, and until a restore is complete
   * @throws IllegalArgumentException if the limit is below 1, or no page has given {@code from}
   */
  public static Optional<CompletionStage<Found>> begin(
      ActorSystem<?> system, DeliveryFilter filter, Optional<String> from, int limit) {
    long overdueMillis = EntitySettings.read(system.settings().config()).overdueAfter().toMillis();
    long nowMillis = StoreNode.get(system).run().currentMillis();
    return search(system, filter, from, limit, Math.max(0, nowMillis - overdueMillis));
  }

  /** Does the same as {@link #begin}, but also finds what is young or not yet due. */
  public static Optional<CompletionStage<Found>> beginForAll(
      ActorSystem<?> system, DeliveryFilter filter, Optional<String> from, int limit) {
    return search(system, filter, from, limit, Long.MAX_VALUE);
  }

  private static Optional<CompletionStage<Found>> search(
      ActorSystem<?> system, DeliveryFilter filter, Optional<String> from, int limit, long dueBy) {
    if (limit < 1) {
      throw new IllegalArgumentException("the limit is " + limit + ": give 1 or more");
    }
    DuePlace start = from.map(StuckSearch::placeOf).orElse(DuePlace.BEFORE_ALL);
    Shards shards = StoreNode.get(system).shards().open().toCompletableFuture().getNow(null);
    if (shards == null) {
      return Optional.empty();
    }
    StuckSearch search = new StuckSearch(shards, filter, limit, dueBy);

    CompletableFuture<?>[] reads =
        shards.all().stream()
            .map(shard -> search.readShard(shard, start))
            .map(CompletionStage::toCompletableFuture)
            .toArray(CompletableFuture<?>[]::new);
    return Optional.of(
        Steps.of(system)
            .atMost(MAX_WAIT, CompletableFuture.allOf(reads))
            .thenApply(waited -> search.end()));
  }

  private CompletionStage<?> readShard(Shard shard, DuePlace from) {
    List<Source> indexes = sources.stream().filter(it -> it.shard().equals(shard)).toList();

    return shard
        .readRows(Query.newBuilder().setCalls(ReadCalls.getDefaultInstance()))
        .thenCompose(reply -> {
          PausedCalls now = reply.getCalls().getPaused();
          if (now.getAll() || now.getExceptionsCount() > 0) {
            paused.put(shard, now);
          }
          return Stages.all(indexes.stream().map(it -> read(it, from, limit)));
        });
  }

  private boolean isStuck(Source source, Delivery delivery) {
    PausedCalls kinds = paused.getOrDefault(source.shard(), PausedCalls.getDefaultInstance());
    return source.index() != DueOrder.UNTRIED
        || delivery.getDue() <= dueBy
        || (CallRows.isOpen(delivery) && CallKinds.isPaused(kinds, delivery.getCall().getKind()));
  }

  private static DuePlace placeOf(String text) {
    Matcher parts = PLACE.matcher(text);
    if (parts.matches()) {
      long time = Long.parseUnsignedLong(parts.group(1));
      long number = Long.parseUnsignedLong(parts.group(2));
      if (time >= 0 && number >= 0) {
        return new DuePlace(time, number);
      }
    }
    throw new IllegalArgumentException("to go on, give the \"next\" of an earlier page");
  }

  private CompletionStage<Boolean> read(Source source, DuePlace from, int count) {
    return page(source, from, count).thenCompose(first -> goOn(source, first));
  }

  private long lastTime(Source source) {
    boolean hasPaused = source.index() == DueOrder.UNTRIED && paused.containsKey(source.shard());
    return source.index() == DueOrder.FAILING || hasPaused ? Long.MAX_VALUE : dueBy;
  }

  private CompletionStage<DueDeliveries> page(Source source, DuePlace from, int count) {
    ReadDue.Builder query = ReadDue.newBuilder().setNow(lastTime(source)).setLimit(count);
    query.getRangeBuilder().setIndex(source.index()).setTime(from.time()).setNumber(from.number());
    return source.shard().readRows(Query.newBuilder().setDue(query)).thenApply(Reply::getDue);
  }

  private CompletionStage<Boolean> goOn(Source source, DueDeliveries page) {
    DuePlace next =
        page.hasNextDue() && page.getNextDue() <= lastTime(source)
            ? after(source, page)
            : DuePlace.AFTER_ALL;
    return add(source, page.getDeliveriesList(), next)
        ? source
            .shard()
            .pace()
            .run(BackgroundWork.SEARCHES, () -> page(source, next, PageBuilder.MAX_ITEMS))
            .thenCompose(more -> goOn(source, more))
        : CompletableFuture.completedStage(true);
  }

  private static DuePlace after(Source source, DueDeliveries page) {
    DuePlace last = source.placeOf(page.getDeliveries(page.getDeliveriesCount() - 1));
    return new DuePlace(last.time(), last.number() + 1);
  }

  /**
   * Returns whether the source must be read on. A delivery that has failed is in two indexes, and
   * counts only at its first place.
   */
  private synchronized boolean add(Source source, List<Delivery> deliveries, DuePlace next) {
    for (Delivery delivery : deliveries) {
      DuePlace place = DuePlace.firstOf(delivery);
      if (place.equals(source.placeOf(delivery)) && isStuck(source, delivery) && fits(delivery)) {
        oldest.put(place, delivery);
      }
      if (oldest.size() - 1 > limit) {
        oldest.pollLastEntry();
      }
    }
    unread.put(source, next);
    return !isOver && next.isBefore(afterPage());
  }

  private DuePlace afterPage() {
    return oldest.size() > limit ? oldest.lastKey() : DuePlace.AFTER_ALL;
  }

  private boolean fits(Delivery delivery) {
    DeliveryId id = delivery.getId();
    String receiver = id.hasReceiver() ? id.getReceiver() : id.getPersistenceId();
    DeliveryFilter.Kind kind = id.hasTimer() ? DeliveryFilter.Kind.TIMER : DeliveryFilter.Kind.SEND;
    kind = delivery.hasCall() ? DeliveryFilter.Kind.CALL : kind;
    return filter.type().map(EntityTypes.of(receiver)::equals).orElse(true)
        && filter.receiver().map(receiver::equals).orElse(true)
        && filter.sender().map(id.getPersistenceId()::equals).orElse(true)
        && filter.kind().map(kind::equals).orElse(true)
        && filter.call().map(delivery.getCall().getKind()::equals).orElse(true)
        && filter.cause().map(delivery.getLastFailure()::contains).orElse(true);
  }

  private synchronized Found end() {
    isOver = true;
    DuePlace until = unread.values().stream().reduce(afterPage(), DuePlace::min);
    boolean goesOn = until.isBefore(DuePlace.AFTER_ALL);
    return new Found(
        List.copyOf(oldest.headMap(until).values()),
        goesOn,
        Optional.of(until.time() + "-" + until.number()).filter(_ -> goesOn),
        sources.stream()
            .filter(it -> !unread.containsKey(it))
            .map(it -> it.shard().number())
            .distinct()
            .toList());
  }
}
