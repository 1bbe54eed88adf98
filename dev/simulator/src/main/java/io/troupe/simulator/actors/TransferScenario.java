package io.troupe.simulator.actors;

import io.troupe.simulator.Loss;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import io.troupe.simulator.actors.StoreScenario.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * All that determines a {@link TransferSimulation}: the short faults of an {@link EntityScenario},
 * then outages, and then perhaps a restore.
 */
public final class TransferScenario {
  private final ActorScenario first;
  private final List<Outage> outages = new ArrayList<>();
  private final OptionalInt shardsOfRestore;
  private final boolean skipsTime;
  private final boolean hasFanIn;
  private final boolean hasProjections;
  private final RandomGenerator random;

  private TransferScenario(long seed, boolean hasProjections) {
    this.hasProjections = hasProjections;
    this.first = EntityScenario.draw(Recipe.of(seed, EntityScenario.HORIZON_MILLIS));
    this.random = new Seed(seed).stream("transfers");
    outages.addAll(StoreScenario.drawOutages(seed, first.nodes()).subList(0, random.nextInt(3)));
    if (random.nextInt(3) == 0) {
      StoreFault leap =
          new StoreFault.WrongTimeOfDay(
              random.nextInt(first.nodes()), Duration.ofMinutes(random.nextInt(-1_440, 1_440)));
      outages.add(outage(Duration.ofSeconds(random.nextInt(1, 15)), leap));
    }
    if (random.nextBoolean()) {
      outages.add(outage(Duration.ofSeconds(random.nextInt(640, 760)), drawLongFault()));
    }
    this.shardsOfRestore =
        random.nextBoolean()
            ? OptionalInt.of(List.of(2, 3, 5).get(random.nextInt(3)))
            : OptionalInt.empty();
    this.skipsTime = random.nextInt(10) > 0;
    this.hasFanIn = !hasProjections && seed % 2 == 1;
  }

  public static TransferScenario draw(long seed) {
    return new TransferScenario(seed, false);
  }

  /** Draws the same faults as {@link #draw}, for a run that also has projections. */
  public static TransferScenario drawWithProjections(long seed) {
    return new TransferScenario(seed, true);
  }

  boolean hasFanIn() {
    return hasFanIn;
  }

  boolean hasProjections() {
    return hasProjections;
  }

  private static Outage outage(Duration length, StoreFault fault) {
    return new Outage(false, Duration.ZERO, length, 0, List.of(fault));
  }

  /** Draws a fault that outlasts the receipts of sends and of automatic keys. */
  private StoreFault drawLongFault() {
    List<Integer> one = List.of(random.nextInt(first.nodes()));
    List<Integer> all = IntStream.range(0, first.nodes()).boxed().toList();
    return switch (random.nextInt(8)) {
      case 0 -> new StoreFault.Paused(one);
      case 1 -> new StoreFault.Paused(all);
      case 2 -> new StoreFault.Isolated(one);
      case 3 -> new StoreFault.Crashed(all, Loss.SUFFIX);
      case 4, 5 -> new StoreFault.ShardSilenced(random.nextInt(shards()));
      default ->
          random.nextBoolean() ? new StoreFault.RegionsMuted(one) : new StoreFault.RepliesLost();
    };
  }

  /** Returns the nodes, their settings, and the short faults. */
  ActorScenario first() {
    return first;
  }

  int shards() {
    return first.settings().getInt("troupe.sharding.shards");
  }

  List<Outage> outages() {
    return outages;
  }

  /** Returns whether the clocks of all nodes leap over most of each minute of a long wait. */
  boolean skipsTime() {
    return skipsTime;
  }

  /** Returns the number of shards into which a backup is restored, if one is. */
  OptionalInt shardsOfRestore() {
    return shardsOfRestore;
  }

  @Override
  public String toString() {
    return "%s\n%s\nrestore into %s shards; skips time: %s"
        .formatted(
            first,
            outages.stream().map(Outage::toString).collect(Collectors.joining("\n")),
            shardsOfRestore,
            skipsTime);
  }
}
