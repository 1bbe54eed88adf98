package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.Compatibility;
import io.troupe.protocols.GroupId;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import io.troupe.simulator.actors.Outages.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * All that determines a {@link StoreSimulation}.
 *
 * @param first the nodes, their settings, and the short faults
 */
record StoreScenario(Set<Ingredient> ingredients, ActorScenario first, List<Outage> outages) {

  /** Returns the scenario of a recipe, which numbers the outages after the short faults. */
  static StoreScenario draw(Recipe recipe) {
    Seed seed = new Seed(recipe.seed());
    Set<Ingredient> has =
        Ingredient.withWorkload(
            Ingredient.named(
                recipe.ingredients().orElseGet(() -> Ingredient.draw(recipe.seed(), List.of()))));
    ActorScenario drawn =
        EntityScenario.draw(
            Recipe.of(recipe.seed(), recipe.horizonMillis()),
            has.contains(Ingredient.REPLICA_CHANGES) ? 5 : 3);
    boolean isSteady = Collections.disjoint(has, Ingredient.unsteady());
    Outages dice =
        new Outages(
            recipe,
            isSteady ? OptionalInt.empty() : OptionalInt.of(drawn.nodes()),
            has.contains(Ingredient.TCP));
    Config settings = has.contains(Ingredient.TIGHT_SETTINGS) ? drawn.settings() : dice.settings();
    List<Outage> outages = new ArrayList<>();
    if (has.contains(Ingredient.OUTAGES)) {
      outages.addAll(
          dice.outages().subList(0, isSteady ? 3 : seed.stream("outages").nextInt(1, 3)));
    }
    if (has.contains(Ingredient.WRONG_TIME)) {
      outages.add(dice.drawWrongTime(seed.stream("wrong time")));
    }
    if (has.contains(Ingredient.LONG_OUTAGE)) {
      outages.add(
          dice.drawLong(seed.stream("long outage"), settings.getInt("troupe.sharding.shards")));
    }
    if (has.contains(Ingredient.FULL_DISKS)) {
      outages.add(dice.drawFullDisks());
    }
    FaultPlan plan = has.contains(Ingredient.SHORT_FAULTS) ? drawn.plan() : FaultPlan.calm();
    int count = plan.faults().size();
    List<Integer> kept = recipe.faultsOf(count + outages.size());
    return new StoreScenario(
        has,
        new ActorScenario(
            recipe,
            dice.nodes(),
            has.contains(Ingredient.DRAINS),
            Duration.ofMillis(recipe.untilMillis()).toNanos(),
            drawn.operationIntervalNanos() * recipe.every(),
            furtherSettings(has, seed).withFallback(settings),
            recipe.withFaults(kept.stream().filter(it -> it < count).toList()).reduce(plan)),
        kept.stream().filter(it -> it >= count).map(it -> outages.get(it - count)).toList());
  }

  private static Config furtherSettings(Set<Ingredient> has, Seed seed) {
    Map<String, Object> settings = new TreeMap<>();
    if (has.contains(Ingredient.UPGRADE)) {
      settings.put("troupe.compatibility.max-level", Compatibility.OLDEST);
    }
    if (has.contains(Ingredient.SMALL_LIMITS) && seed.stream("caches").nextBoolean()) {
      settings.put("troupe-simulation.heap", "128 MiB");
      settings.put("troupe.sharding.views.recoveries-at-once", 1);
    }
    RandomGenerator logs = seed.stream("logs in proportion");
    if (has.contains(Ingredient.TIGHT_SETTINGS) && logs.nextBoolean()) {
      String raft = SimulatedDefaults.SECTION + ".troupe.sharding.raft.";
      settings.put(raft + "retained-bytes", logs.nextInt(500));
      settings.put(raft + "max-log-bytes", logs.nextBoolean() ? "1GiB" : "256KiB");
    }
    if (seed.stream("cuts of full backups").nextBoolean()) {
      // The increments of a schedule begin only while a cut is read.
      settings.put(
          "troupe-simulation.cut-interval", has.contains(Ingredient.SCHEDULE) ? "1s" : "0s");
    }
    if (has.contains(Ingredient.OUTAGES)) {
      settings.put("troupe.sharding.state.scan-interval", "20s");
    }
    return ConfigFactory.parseMap(settings);
  }

  int faultCount() {
    return first.plan().faults().size() + outages.size();
  }

  /** An erasure empties the logs, so none may overlap with outages that need long logs. */
  boolean allowsErasuresUnderLoad() {
    return !Outages.mayOutrunTheSoundReplica(outages);
  }

  boolean hasLeases() {
    return first.settings().getBoolean("troupe.sharding.raft.leases");
  }

  /** I30 and I31 take leases, and clocks that do not leap. All other promises hold without. */
  boolean runsEntitiesOnce() {
    return hasLeases() && first.plan().keepsClocks();
  }

  /** While shards move, faults often aim at the leader of the ring. */
  ActorWorld.Setup setup() {
    boolean isRing =
        first.moves() && new Seed(first.recipe().seed()).stream("target").nextBoolean();
    return new ActorWorld.Setup(
        first.recipe(),
        this,
        first.nodes(),
        new GroupId(isRing ? "ring" : "shard-0"),
        first.horizonNanos(),
        first.plan(),
        first
            .settings()
            .withFallback(ConfigFactory.parseResources(ActorWorld.class, "store.conf")));
  }

  @Override
  public String toString() {
    return first + outages.stream().map(it -> "\n" + it).collect(Collectors.joining());
  }
}
