package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The long faults of a {@link StoreSimulation}, one after the other. Many outlast Pekko's {@code
 * recovery-event-timeout} or the store's {@code hold-timeout}, which keep their defaults.
 */
final class Outages {
  private static final int OUTAGES = 3;
  private static final String LONG_LOGS = "troupe.sharding.raft.retained-bytes = 4MiB\n";

  /**
   * Faults that begin and end together.
   *
   * @param relocates whether all actors are started anew just before, so that it meets recoveries
   * @param delay between that and the faults
   * @param relocations how often they are started anew while it lasts
   */
  record Outage(
      boolean relocates,
      Duration delay,
      Duration length,
      int relocations,
      List<StoreFault> faults) {
    Outage(Duration length, StoreFault fault) {
      this(false, Duration.ZERO, length, 0, List.of(fault));
    }

    boolean outlastsReceipts() {
      return length.compareTo(RowLimits.SHORT_RETENTION) > 0;
    }
  }

  private final RandomGenerator random;
  private final RandomGenerator damageRandom;
  private final int nodes;

  /** Each shard has a replica elsewhere. */
  private final List<Integer> mayBeDamaged;

  private final String settings;
  private final List<Outage> outages;

  /**
   * @param givenNodes of a cluster that has other faults too. The states of only one node are then
   *     damaged, as another node may not have caught up
   */
  Outages(Recipe recipe, OptionalInt givenNodes, boolean hasHabitsOfTcp) {

    this.random = new Seed(recipe.seed()).stream("shape");
    this.nodes = givenNodes.orElse(3 + random.nextInt(2));
    this.damageRandom = new Seed(recipe.seed()).stream("damage");
    this.mayBeDamaged =
        damageRandom
            .ints(2, 0, nodes)
            .distinct()
            .sorted()
            .limit(givenNodes.isPresent() ? 1 : 2)
            .boxed()
            .toList();
    String drawn = drawSettings();
    List<Outage> all =
        IntStream.range(0, OUTAGES)
            .mapToObj(number -> hasHabitsOfTcp ? withHabitOfTcp(drawOutage()) : drawOutage())
            .toList();
    this.settings = mayOutrunTheSoundReplica(all) ? drawn + LONG_LOGS : drawn;
    this.outages = all;
  }

  int nodes() {
    return nodes;
  }

  Config settings() {
    return ConfigFactory.parseString(settings);
  }

  List<Outage> outages() {
    return outages;
  }

  /** Of four nodes, one lacks each shard. */
  private String drawSettings() {
    return """
    troupe.client.request-timeout = 2s
    troupe.sharding { founding-nodes = [%s], shards = 2 }
    troupe.sharding.raft { leases = %s, snapshot-after-bytes = %dKiB, retained-bytes = %dKiB }
    """
        .formatted(
            nodes == 3 ? "n1, n2, n3" : "n1, n2, n3, n4",
            random.nextInt(4) > 0,
            16 << random.nextInt(6),
            16 << random.nextInt(6));
  }

  /**
   * Returns whether the two nodes that get damaged states go on without another node. Their logs
   * must then reach back to that node's state, or a shard is whole nowhere. {@link
   * RepairSimulation} has such shards.
   */
  static boolean mayOutrunTheSoundReplica(List<Outage> all) {
    List<StoreFault> faults = all.stream().flatMap(outage -> outage.faults().stream()).toList();
    return faults.stream()
        .anyMatch(fault ->
            fault instanceof StoreFault.StatesDamaged damaged
                && damaged.nodes().size() > 1
                && faults.stream()
                    .map(StoreFault::stopped)
                    .anyMatch(it -> !it.isEmpty() && Collections.disjoint(it, damaged.nodes())));
  }

  private Outage drawOutage() {
    List<StoreFault> faults = new ArrayList<>();
    Duration length = drawLength();
    switch (random.nextInt(10)) {
      case 0, 1 -> faults.add(new StoreFault.Paused(someNodes(nodes - 1)));
      case 2, 3 -> faults.add(new StoreFault.Isolated(someNodes(nodes)));
      case 4 -> faults.add(new StoreFault.Crashed(someNodes(nodes - 1), drawLoss()));
      case 5 -> faults.add(new StoreFault.StatesFail(someNodes(nodes), random.nextBoolean()));
      case 6 -> {
        List<Integer> some = someNodes(nodes);
        faults.add(new StoreFault.JournalsFail(some));
        if (random.nextBoolean()) {
          faults.add(new StoreFault.StatesFail(some, false));
        }
      }
      default -> length = seconds(5, 20);
    }
    if (faults.isEmpty() || random.nextInt(4) == 0) {
      faults.add(new StoreFault.LateRequests(10 + random.nextInt(30), seconds(4, 40)));
    }
    if (damageRandom.nextInt(5) == 0) {
      faults.add(new StoreFault.StatesDamaged(mayBeDamaged, 1 << damageRandom.nextInt(7)));
    }
    if (random.nextInt(4) == 0) {
      Duration error = random.nextBoolean() ? seconds(-5, 5) : seconds(-86_400, 86_400);
      faults.add(new StoreFault.WrongTimeOfDay(random.nextInt(nodes), error));
    }
    Duration delay = Duration.ofNanos(random.nextLong(1_000_000L << random.nextInt(2, 6)));
    return new Outage(
        random.nextInt(3) > 0,
        delay,
        length,
        random.nextBoolean() ? 0 : 1 + random.nextInt(3),
        faults);
  }

  /** The habit comes alone, or beside the other faults. */
  private Outage withHabitOfTcp(Outage outage) {
    List<StoreFault> faults = new ArrayList<>();
    faults.add(
        switch (random.nextInt(3)) {
          case 0 -> new StoreFault.PacketsDropped(someNodes(nodes));
          case 1 -> new StoreFault.ConnectionsForgotten(someNodes(nodes), random.nextBoolean());
          default -> new StoreFault.Moved(random.nextInt(nodes), drawLoss());
        });
    if (random.nextBoolean()) {
      faults.addAll(outage.faults());
    }
    return new Outage(
        outage.relocates(), outage.delay(), outage.length(), outage.relocations(), faults);
  }

  private Duration drawLength() {
    return switch (random.nextInt(3)) {
      case 0 -> seconds(1, 8);
      case 1 -> seconds(29, 40);
      default -> seconds(58, 75);
    };
  }

  private Duration seconds(int from, int to) {
    return Duration.ofMillis(random.nextLong(from * 1_000L, to * 1_000L));
  }

  private Loss drawLoss() {
    return List.of(Loss.values()).get(random.nextInt(Loss.values().length));
  }

  /** Mostly draws as many as are allowed, since the others would serve. */
  private List<Integer> someNodes(int most) {
    int count = random.nextInt(3) > 0 ? most : 1 + random.nextInt(most);
    List<Integer> all = new ArrayList<>(IntStream.range(0, nodes).boxed().toList());
    while (all.size() > count) {
      all.remove(/* index */ random.nextInt(all.size()));
    }
    return all;
  }

  Outage drawWrongTime(RandomGenerator choice) {
    Duration error = Duration.ofMinutes(choice.nextInt(-1_440, 1_440));
    return new Outage(
        Duration.ofSeconds(choice.nextInt(1, 15)),
        new StoreFault.WrongTimeOfDay(choice.nextInt(nodes), error));
  }

  Outage drawFullDisks() {
    return new Outage(
        seconds(3, 12), new StoreFault.DisksFill(someNodes(nodes), random.nextBoolean()));
  }

  Outage drawLong(RandomGenerator choice, int shards) {
    List<Integer> one = List.of(choice.nextInt(nodes));
    List<Integer> all = IntStream.range(0, nodes).boxed().toList();
    StoreFault fault =
        switch (choice.nextInt(8)) {
          case 0 -> new StoreFault.Paused(one);
          case 1 -> new StoreFault.Paused(all);
          case 2 -> new StoreFault.Isolated(one);
          case 3 -> new StoreFault.Crashed(all, Loss.SUFFIX);
          case 4, 5 -> new StoreFault.ShardSilenced(choice.nextInt(shards));
          case 6 -> new StoreFault.RegionsMuted(one);
          default -> new StoreFault.RepliesLost();
        };
    return new Outage(Duration.ofSeconds(choice.nextInt(640, 760)), fault);
  }
}
