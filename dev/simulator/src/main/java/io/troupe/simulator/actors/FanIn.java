package io.troupe.simulator.actors;

import io.troupe.simulator.InvariantViolation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * More senders than a stash takes send to one of the {@link Tallies}, which stashes their commands
 * through all outages of a {@link StoreSimulation}. Then a send ends the wait, and the receiver
 * works slowly through its backlog. Checks fairness (L14), and the order of sends and timers.
 */
final class FanIn implements Workload {
  private static final String RECEIVER = "total";
  private static final int SENDERS = 50;
  private static final List<String> SENDS = List.of("gated ", "slow ");
  private static final List<String> TIMERS = List.of("gated first", "gated second", "gated third");

  /** Beside the backlog, another send or timer may take so many times as long as without one. */
  private static final int TOLERANCE = 4;

  private static final long SLACK_NANOS = Duration.ofMillis(300).toNanos();

  /** The longest pause between two attempts, after the longest sleep of a leader. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(66);

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final Tallies tallies = new Tallies("tally");
  private int probes;
  private boolean hasBegun;

  FanIn(StoreSimulation world) {
    this.world = world;
    this.random = world.stream("fan-in");
  }

  @Override
  public void start(Boot boot) {
    tallies.init(boot.system());
  }

  /** Stores the sends and timers after the short faults. */
  @Override
  public void settle() {
    if (hasBegun) {
      return;
    }
    hasBegun = true;
    for (String send : SENDS) {
      Map<String, String> commands = new LinkedHashMap<>();
      IntStream.range(0, SENDERS)
          .forEach(i -> commands.put("sender" + i, "send " + RECEIVER + " " + send + i));
      store(commands);
    }
    for (String timer : TIMERS) {
      store(Map.of(RECEIVER, "timer " + 2_000 * TIMERS.indexOf(timer) + " " + timer));
    }
  }

  @Override
  public void exercise() {
    world.pass(LONGEST_PAUSE);
    probe(); // starts the entities
    long firstNanos = probe();
    long usualNanos = Math.max(firstNanos, probe());
    long limitNanos = TOLERANCE * usualNanos + SLACK_NANOS;
    store(Map.of("prober", "send " + RECEIVER + " open"));
    require("the send that ends the wait", timeUntil(() -> got().contains("open")), limitNanos);
    require("another send or timer", probe(), limitNanos);
    int all = SENDERS * SENDS.size() + 2 * TIMERS.size() + 1;
    if (got().size() < all) {
      world.count(TransferCase.PASSED_A_BACKLOG);
    }
    while (got().size() < all) {
      int before = got().size();
      require(
          "the next send to a receiver with room",
          timeUntil(() -> got().size() > before),
          limitNanos);
    }
    checkOrder();
    fanOut();
  }

  /** I40, I41: of more sends and timers than the queues take, each arrives once. */
  private void fanOut() {
    List<String> ids = IntStream.range(0, SENDERS).mapToObj(it -> "far" + it).toList();
    List<String> expected = List.of("from a", "from b", "ring 900", "ring 901", "timers 900,901");
    ActorSystem<?> at = world.anyProcess(random).system();
    ids.forEach(id -> tallies.tell(at, id, "timers 900,901"));
    List.of("a", "b").forEach(id -> tallies.tell(at, id, "spread " + SENDERS + " far"));
    world.awaitNone(
        "a fan-out does not arrive exactly at",
        () ->
            ids.stream()
                .filter(id -> !tallies.eventsOf(id).stream().sorted().toList().equals(expected))
                .toList());
  }

  /** Returns how long a timer takes, with the send that its command makes. */
  private long probe() {
    String note = "probe " + ++probes;
    store(Map.of("prober", "timer 0 send idle " + note));
    return timeUntil(() -> tallies.eventsOf("idle").contains(note));
  }

  private static void require(String what, long nanos, long limitNanos) {
    if (nanos > limitNanos) {
      throw new InvariantViolation(
          "L14",
          "%s has taken %s; the limit is %s"
              .formatted(what, Duration.ofNanos(nanos), Duration.ofNanos(limitNanos)));
    }
  }

  private void checkOrder() {
    if (world.has(Ingredient.SMALL_LIMITS)) {
      // Stashed timers give their places up in crowded queues, and the next leader lacks their
      // order.
      TIMERS.forEach(timer -> requireOnceInOrder("I41", List.of(timer)));
    } else {
      requireOnceInOrder("I41", TIMERS);
    }
    IntStream.range(0, SENDERS)
        .forEach(i -> requireOnceInOrder("I40", SENDS.stream().map(send -> send + i).toList()));
  }

  private void requireOnceInOrder(String invariant, List<String> commands) {
    List<String> found = got().stream().filter(commands::contains).toList();
    if (!found.equals(commands)) {
      throw new InvariantViolation(invariant, RECEIVER + " has got " + found + ", not " + commands);
    }
  }

  private List<String> got() {
    return tallies.eventsOf(RECEIVER);
  }

  private long timeUntil(BooleanSupplier reached) {
    long began = world.time().nowNanos();
    world.await(reached, () -> "the tallies stand still, and " + RECEIVER + " has " + got());
    return world.time().nowNanos() - began;
  }

  /** Has each of some entities store a command. */
  private void store(Map<String, String> commands) {
    commands.forEach(this::insist);
    world.runAll();
    timeUntil(() ->
        commands.entrySet().stream()
            .allMatch(it -> tallies.eventsOf(it.getKey()).contains(it.getValue())));
  }

  private void insist(String id, String command) {
    if (!tallies.eventsOf(id).contains(command)) {
      tallies.tell(world.anyProcess(random).system(), id, command);
      world.time().after(Duration.ofSeconds(1).toNanos(), () -> insist(id, command));
    }
  }
}
