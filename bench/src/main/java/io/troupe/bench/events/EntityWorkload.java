package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.OfferedLoad;
import io.troupe.bench.driver.OpenLoop;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The callers in one node's JVM, who put that node's share of each {@link Load} on. */
final class EntityWorkload {
  /** With more entities than callers, an entity seldom has two requests at a time. */
  static final int ENTITIES_FOR_A_CALLER = 3;

  static final int CALLERS_IN_BURST = 64;
  static final int EVENTS_IN_BURST_WRITE = 25;

  private static final int EVENTS_IN_AGEING_WRITE = 10;
  private static final Duration FOUNDING = Duration.ofMinutes(4);

  private final int node;
  private final int nodes;
  private final int entities;
  private final Accounts usual;
  private final Accounts leased;
  private final Accounts plain;
  private final OfferedLoad offered;

  /** The entities that this node's callers ask in the closed loop that was prepared last. */
  private int[] targets = {};

  /** Takes the node of this JVM, its number, and the numbers of all nodes and of all entities. */
  EntityWorkload(Application own, int node, int nodes, int entities) {
    this.node = node;
    this.nodes = nodes;
    this.entities = entities;
    this.usual = new Accounts(own, Account.TYPE, "usual", entities);
    this.leased = new Accounts(own, Account.UNDER_LEASE, "usual", entities);
    this.plain = new Accounts(own, Account.TYPE, Application.WITHOUT_SNAPSHOTS, entities);
    this.offered =
        new OfferedLoad(
            node, () -> ask(Load.Kind.EVENTS, ThreadLocalRandom.current().nextInt(entities)));
  }

  /** Returns when one entity has answered. */
  void awaitAnswer() {
    Waiting.until("an entity answers", FOUNDING, this::tryToStart);
  }

  private Optional<Boolean> tryToStart() {
    try {
      usual.start(1);
      return Optional.of(true);
    } catch (CompletionException unanswered) {
      return Optional.empty();
    }
  }

  /** Chooses this node's entities for a load, and returns when they are in memory. */
  void prepare(Load.Kind kind) {
    var _ = Order.of(0); // the first use reads all orders
    Accounts accounts = accounts(kind);
    if (kind.isAlone() && node > 0) {
      targets = new int[0];
    } else if (kind == Load.Kind.BURST) {
      targets = where(entity -> entity < CALLERS_IN_BURST && entity % nodes == node);
    } else if (kind.place() == Load.Place.ANY) {
      targets = where(entity -> entity % nodes == node);
      accounts.start(IntStream.of(targets));
    } else {
      boolean isNear = kind.place() == Load.Place.NEAR;
      targets =
          Waiting.until(
              "node " + node + " finds entities for " + kind,
              FOUNDING,
              () -> {
                accounts.start(entities);
                return Optional.of(where(entity -> (accounts.home(entity) == node) == isNear))
                    .filter(found -> found.length > 0);
              });
    }
  }

  private int[] where(IntPredicate isTarget) {
    return IntStream.range(0, entities).filter(isTarget).toArray();
  }

  /** Puts the prepared load on, and returns when no request is under way any more. */
  Done run(Load load, double seconds) {
    Load.Kind kind = load.kind();
    if (kind == Load.Kind.BURST) {
      int[] own = targets;
      return ClosedLoop.run(
          own.length,
          seconds,
          (caller, _) ->
              usual.postAll(own[caller], 0, Order.randomLargeIds(EVENTS_IN_BURST_WRITE)));
    } else if (load.perSecond() > 0) {
      return OpenLoop.run(
          (double) load.perSecond() / nodes,
          seconds,
          /* seed= */ node,
          () -> ask(kind, ThreadLocalRandom.current().nextInt(entities)));
    }
    // The callers go round the entities. If each stayed with one, the callers whose entities are
    // on this node would make most of the requests.
    int[] round = targets;
    AtomicInteger next = new AtomicInteger();
    int callers = kind.isAlone() ? 1 : Math.max(1, round.length / ENTITIES_FOR_A_CALLER);
    return ClosedLoop.run(
        round.length == 0 ? 0 : callers,
        seconds,
        (caller, number) -> ask(kind, round[Math.floorMod(next.getAndIncrement(), round.length)]));
  }

  /** Stores this node's share of about so many events, several in a write, as that is faster. */
  void age(long events) {
    AtomicLong writesLeft = new AtomicLong(events / nodes / EVENTS_IN_AGEING_WRITE);
    ClosedLoop.run(
        Requests.WRITERS,
        () -> writesLeft.getAndDecrement() > 0,
        (_, _) ->
            usual.postAll(
                ThreadLocalRandom.current().nextInt(entities),
                0,
                Order.randomIds(EVENTS_IN_AGEING_WRITE)));
  }

  /** Offers events at its share of a rate until the next call, and returns the load before. */
  Done offer(int perSecond) {
    return offered.change((double) perSecond / nodes);
  }

  private CompletionStage<?> ask(Load.Kind kind, int entity) {
    return kind.isWrite() ? accounts(kind).post(entity, 0) : accounts(kind).get(entity, 0);
  }

  private Accounts accounts(Load.Kind kind) {
    if (kind == Load.Kind.WITHOUT_SNAPSHOTS) {
      return plain;
    }
    return kind.isUnderLease() ? leased : usual;
  }

  /** Returns what this node's callers have written, as one word. */
  String writes() {
    return usual.writes() + ";" + plain.writes();
  }

  /** Adds the {@link #writes} of another node to those that {@link #readBack} expects. */
  void addWrites(String writes) {
    String[] parts = writes.split(";", -1);
    usual.addWrites(parts[0]);
    plain.addWrites(parts[1]);
  }

  /** Returns how many events were found; throws if one that was acknowledged is missing. */
  long readBack() {
    return usual.readBack() + plain.readBack();
  }
}
