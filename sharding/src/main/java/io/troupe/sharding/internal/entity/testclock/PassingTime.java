package io.troupe.sharding.internal.entity.testclock;

import static io.troupe.sharding.internal.entity.testclock.Restless.await;

import io.troupe.sharding.internal.cluster.maintenance.Rest;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.entity.views.NodeViews;
import io.troupe.sharding.internal.entity.views.ViewReads;
import io.troupe.sharding.internal.entity.views.ViewState;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.views.KeptViews;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Moves the clock that the nodes of a test share. The test kit calls this class by its name, on the
 * test's thread.
 *
 * <p>Shards and projections give each other work, and cannot be seen at one moment. But new work
 * comes only from a write that takes an offset, or from an attempt. So the store is at rest if
 * nobody has work between two reads of all shards that find the same offsets, and no attempt has
 * begun.
 *
 * <p>Each duty of a shard's leader tells what it has under way, and when its index or its pauses
 * have work again. A projection is at rest when nothing waits behind its stored offset, or a
 * restart would repeat months of events whose keys have expired. Pauses after failures pass with
 * the clock, so a receiver that is down for a minute costs no real time.
 *
 * <p>Some waits in real time change under a test's clock. A receipt needs no age by the monotonic
 * clock, or no key would end. The price is that a keyed ask that is open while 10 minutes pass can
 * count twice in a failover. A projection stores each offset, ends each group and restarts at once,
 * or each stop would last as long as these waits. Delivered sends are deleted before the clock
 * moves, or health would call them overdue. The backoff of a throwing command follows the test's
 * clock, or a retry would be refused without reaching its entity.
 */
public final class PassingTime {
  private static final long SHORTEST_PAUSE_NANOS = 500_000;
  private static final long LONGEST_PAUSE_NANOS = 20_000_000;

  /** One look at the store. */
  private interface Look<T> {
    T take() throws Restless;
  }

  /** The shards as their leaders have them, by number, and the work of those leaders. */
  private record Leaders(List<Shard> shards, StoreNode ofFirst, Rest rest) {}

  /** A store at rest, with the largest offset that a shard has passed. */
  private record AtRest(Leaders leaders, long passed) {}

  private final List<ActorSystem<?>> systems;
  private final List<StoreNode> nodes;
  private final Duration patience;
  private final DeliveryWatch deliveries = new DeliveryWatch();
  private final ProjectionWatch projections;

  private PassingTime(List<ActorSystem<?>> systems, Duration patience) {
    this.systems = systems;
    this.nodes = systems.stream().map(StoreNode::get).toList();
    this.patience = patience;
    this.projections = new ProjectionWatch(systems);
  }

  /**
   * Moves the clock to a time of day, and stops at each due time until the store is at rest.
   *
   * @param running all nodes that run
   * @param setClock sets their clock, in milliseconds since 1970
   * @param patience the longest real time for one stop
   * @return what has not come to rest at the time that the clock shows; empty if all has
   */
  public static Optional<String> until(
      long endMillis, List<ActorSystem<?>> running, LongConsumer setClock, Duration patience) {
    List<ActorSystem<?>> stores = running.stream().filter(StoreNode::isStarted).toList();
    if (stores.isEmpty()) {
      setClock.accept(endMillis);
      return Optional.empty();
    }
    try {
      new PassingTime(stores, patience).pass(endMillis, setClock);
      return Optional.empty();
    } catch (Restless restless) {
      return Optional.of(String.valueOf(restless.getMessage()));
    }
  }

  private void pass(long endMillis, LongConsumer setClock) throws Restless {
    repeat(this::builtViews);
    long now = nodes.get(0).run().currentMillis();
    AtRest store = repeat(this::storeAtRest);
    while (now < endMillis) {
      long next = Math.min(endMillis, store.leaders().rest().untilMillis());
      if (store.passed() / store.leaders().shards().size() >= ticksAt(next)) {
        long passed = store.passed();
        repeat(() -> passInAll(passed));
      }
      // Keys that end on the way are gone before the work of the next stop begins.
      setClock.accept(next - 1);
      repeat(this::idleLeaders);
      setClock.accept(next);
      now = next;
      deliveries.nextStop();
      store = repeat(this::storeAtRest);
    }
  }

  private static long ticksAt(long millis) {
    return Counters.ticksAt(TimeUnit.MILLISECONDS.toMicros(millis));
  }

  /**
   * Offsets follow only the clocks of some decades. With any other, this keeps the events of one
   * stop after those of the stop before.
   */
  private Leaders passInAll(long offset) throws Restless {
    Leaders leaders = idleLeaders();
    for (Shard shard : leaders.shards()) {
      await(shard.pass(offset));
    }
    return leaders;
  }

  /** Pauses for as long as a look has taken, so as to leave the CPU to the work. */
  private <T> T repeat(Look<T> look) throws Restless {
    long begin = System.nanoTime();
    while (true) {
      long lookBegin = System.nanoTime();
      try {
        return look.take();
      } catch (Restless restless) {
        long waited = System.nanoTime() - begin;
        if (restless.isLasting()) {
          throw restless;
        } else if (waited > patience.toNanos()) {
          throw Restless.forGood(
              "after %d s of real time, %s".formatted(patience.toSeconds(), restless.getMessage()));
        }
        LockSupport.parkNanos(
            Math.min(SHORTEST_PAUSE_NANOS + System.nanoTime() - lookBegin, LONGEST_PAUSE_NANOS));
      }
    }
  }

  private AtRest storeAtRest() throws Restless {
    Leaders first = idleLeaders();
    List<Shard> shards = first.shards();
    List<Long> before = passedOffsets(shards);
    Leaders leaders = idleLeaders();
    deliveries.checkFailures(shards);
    projections.check(leaders.ofFirst());
    if (!leaders.shards().equals(shards)
        || leaders.rest().begun() != first.rest().begun()
        || !passedOffsets(shards).equals(before)) {
      throw Restless.forNow("the store still gets writes, from the application or a projection");
    }
    return new AtRest(leaders, Collections.max(before));
  }

  /** After these reads, each leader's replica has told its duties of all earlier writes. */
  private static List<Long> passedOffsets(List<Shard> shards) throws Restless {
    List<Long> offsets = new ArrayList<>();
    for (CompletionStage<Long> read : shards.stream().map(Shard::passedOffset).toList()) {
      offsets.add(await(read));
    }
    return offsets;
  }

  private Leaders idleLeaders() throws Restless {
    Leaders leaders = leaders();
    deliveries.check(leaders.rest().withStashed(this::isStashedAsk));
    return leaders;
  }

  private boolean isStashedAsk(Delivery attempt) {
    return CallRows.isOpen(attempt)
        && nodes.stream().anyMatch(it -> it.run().stashedAsks().has(attempt.getCall().getKey()));
  }

  private Leaders leaders() throws Restless {
    Map<Integer, Shard> led = new TreeMap<>();
    StoreNode ofFirst = nodes.get(0);
    Rest rest = Rest.IDLE;
    for (StoreNode node : nodes) {
      for (Map.Entry<Shard, Rest> one : await(node.shards().leaderWork().hurry()).entrySet()) {
        int number = one.getKey().number();
        if (led.put(number, one.getKey()) != null) {
          throw Restless.forNow("two nodes take themselves for the leader of shard " + number);
        }
        ofFirst = number == 0 ? node : ofFirst;
        rest = rest.plus(one.getValue());
      }
    }
    if (led.size() != ofFirst.shards().placedNow().map(it -> it.all().size()).orElse(-1)) {
      throw Restless.forNow("a shard has no leader: start a majority of the nodes");
    }
    return new Leaders(List.copyOf(led.values()), ofFirst, rest);
  }

  /** A view that is built changes with each write of an entity, and needs no further look. */
  private Leaders builtViews() throws Restless {
    Leaders leaders = leaders();
    for (ActorSystem<?> system : systems) {
      Map<String, List<String>> declared =
          Regions.ifStarted(system)
              .map(Regions::views)
              .map(NodeViews::typesByView)
              .orElse(Map.of());
      for (Map.Entry<String, List<String>> view : declared.entrySet()) {
        requireBuilt(view.getKey(), view.getValue(), leaders.shards());
      }
    }
    return leaders;
  }

  private static void requireBuilt(String view, List<String> types, List<Shard> shards)
      throws Restless {
    List<KeptViews> kept = new ArrayList<>();
    for (Shard shard : shards) {
      kept.add(await(ViewReads.keptBy(shard)));
    }
    ViewState state = ViewState.of(kept, view, types);
    if (state.isReady()) {
      return;
    }
    throw state
        .failure()
        .map(why -> Restless.forGood("the view %s is not built, as %s".formatted(view, why)))
        .orElseGet(() -> Restless.forNow("the view %s is still being built".formatted(view)));
  }
}
