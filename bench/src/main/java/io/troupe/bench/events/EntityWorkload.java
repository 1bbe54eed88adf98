package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.OpenLoop;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** The callers in one node's JVM, who put that node's share of each {@link Load} on. */
final class EntityWorkload {
  /** With more entities than callers, an entity seldom has two requests at a time. */
  static final int ENTITIES_FOR_A_CALLER = 3;

  private static final int EVENTS_IN_AGEING_WRITE = 10;
  private static final Duration MAX_BOOTSTRAP = Duration.ofMinutes(4);

  private final int node;
  private final int nodes;
  private final int entities;
  private final Accounts usual;
  private final Accounts leased;

  /** The entities that this node's callers ask in a closed loop. */
  private final int[] targets;

  /** Takes the node of this JVM, its number, and the numbers of all nodes and of all entities. */
  EntityWorkload(Application own, int node, int nodes, int entities) {
    this.node = node;
    this.nodes = nodes;
    this.entities = entities;
    this.usual = new Accounts(own, Account.TYPE, "usual", entities);
    this.leased = new Accounts(own, Account.UNDER_LEASE, "usual", entities);
    this.targets = IntStream.range(0, entities).filter(entity -> entity % nodes == node).toArray();
  }

  /** Returns when one entity has answered. */
  void awaitAnswer() {
    Waiting.until("an entity answers", MAX_BOOTSTRAP, this::tryToStart);
  }

  private Optional<Boolean> tryToStart() {
    try {
      usual.start(1);
      return Optional.of(true);
    } catch (CompletionException unanswered) {
      return Optional.empty();
    }
  }

  /** Returns when this node's share of a load's entities is in memory. */
  void prepare(Load.Kind kind) {
    var _ = Order.of(0); // the first use reads all orders
    accounts(kind).start(IntStream.of(targets));
  }

  /** Puts the prepared load on, and returns when no request is under way any more. */
  Done run(Load load, double seconds) {
    Load.Kind kind = load.kind();
    if (load.perSecond() > 0) {
      return OpenLoop.run(
          (double) load.perSecond() / nodes,
          seconds,
          /* seed= */ node,
          () -> ask(kind, ThreadLocalRandom.current().nextInt(entities)));
    }
    // The callers go round the entities. If each stayed with one, the callers whose entities are
    // on this node would make most of the requests.
    AtomicInteger next = new AtomicInteger();
    int callers = Math.max(1, targets.length / ENTITIES_FOR_A_CALLER);
    return ClosedLoop.run(
        callers,
        seconds,
        (_, _) -> ask(kind, targets[Math.floorMod(next.getAndIncrement(), targets.length)]));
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
                Order.randomIds(EVENTS_IN_AGEING_WRITE)));
  }

  private CompletionStage<?> ask(Load.Kind kind, int entity) {
    return kind == Load.Kind.EVENTS ? usual.post(entity) : accounts(kind).get(entity);
  }

  private Accounts accounts(Load.Kind kind) {
    return kind == Load.Kind.ANSWERS_UNDER_LEASE ? leased : usual;
  }

  /** Returns what this node's callers have written, as one word. */
  String writes() {
    return usual.writes();
  }

  /** Adds the {@link #writes} of another node to those that {@link #readBack} expects. */
  void addWrites(String writes) {
    usual.addWrites(writes);
  }

  /** Returns how many events were found; throws if one that was acknowledged is missing. */
  long readBack() {
    return usual.readBack();
  }
}
