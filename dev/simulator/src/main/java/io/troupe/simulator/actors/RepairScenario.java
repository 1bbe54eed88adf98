package io.troupe.simulator.actors;

import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** All that determines a {@link RepairSimulation}: a few faults, which last together. */
final class RepairScenario {
  static final int SHARDS = 3;

  /** The kinds of faults. */
  enum Kind {
    KEYS_ALTERED,
    COMPACTION_FAILS,
    DOES_NOT_OPEN,
    READ_ERRORS,
    /** The node starts again at once, with an empty disk. */
    DISK_LOST,
    /** The node stays away until the operator starts it with an empty disk. */
    MACHINE_LOST,
    /** As {@link #DISK_LOST}, but the volume is kept. */
    NOT_MOUNTED,
    /** The node starts again on the volume that was kept, and loses what it has got meanwhile. */
    MOUNTED_AGAIN,
    ABSENT,
    DRAINED,
    /** All nodes that run are killed, and start again. */
    POWER_CUT
  }

  /**
   * One fault.
   *
   * @param node its place in a list that begins with the three nodes of shard 0
   * @param shard its place among the shards of that node, if the fault is damage
   * @param restarts whether a damaged node is restarted, so that it finds the damage at once
   * @param pause until the next fault, or until the operator comes
   */
  record Strike(Kind kind, int node, int shard, int oneKeyIn, boolean restarts, Duration pause) {}

  private final Recipe recipe;
  private final RandomGenerator random;
  private final int nodes;
  private final String settings;
  private final List<Strike> strikes;

  /** The seed and the {@code faults} of the recipe count. */
  RepairScenario(Recipe recipe) {
    this.recipe = recipe;
    this.random = new Seed(recipe.seed()).stream("shape");
    int shape = Math.floorMod(recipe.seed(), 4);
    this.nodes = shape == 3 ? 4 + random.nextInt(2) : Math.max(3, 2 + random.nextInt(4));
    this.settings =
        """
        troupe.client.request-timeout = 2s
        troupe.sharding { founding-nodes = [%s], shards = %d, replace-after = %s }
        troupe.sharding.state.scan-interval = 15s
        troupe.sharding.replace-lost-disk-after = %s
        troupe.sharding.raft { leases = %s, snapshot-after-bytes = 2KiB, retained-bytes = 2KiB }
        """
            .formatted(
                String.join(", ", List.of("n1", "n2", "n3", "n4", "n5").subList(0, nodes)),
                SHARDS,
                random.nextBoolean() ? "10s" : "15m",
                isUnattended() || recipe.seed() % 7 == 5 ? "5s" : "1m",
                random.nextBoolean());
    List<Strike> all =
        new ArrayList<>(
            isUnattended()
                ? oneDiskLost()
                : switch (shape) {
                  case 1 -> lastNodeDamaged();
                  case 2 -> damagedCrosswise();
                  case 3 -> duringMove();
                  default -> random.nextBoolean() ? anyFaults() : damagedTwice();
                });
    if (random.nextInt(3) == 0) {
      all.add(strike(Kind.POWER_CUT, 0, 0, anyPause()));
    }
    this.strikes = recipe.faults().map(kept -> kept.stream().map(all::get).toList()).orElse(all);
  }

  /** Returns whether one disk is lost, which the store must replace by itself. */
  boolean isUnattended() {
    return Math.floorMod(recipe.seed(), 5) == 4;
  }

  Recipe recipe() {
    return recipe;
  }

  int nodes() {
    return nodes;
  }

  String settings() {
    return settings;
  }

  List<Strike> strikes() {
    return strikes;
  }

  /** Other faults, and the volume's return, come before, during or after the replacement. */
  private List<Strike> oneDiskLost() {
    Kind loss = oneOf(Kind.DISK_LOST, Kind.NOT_MOUNTED);
    int node = random.nextInt(nodes);
    List<Strike> all = new ArrayList<>();
    all.add(strike(loss, node, 0, Duration.ofMillis(random.nextInt(4_000, 14_000))));
    if (loss == Kind.NOT_MOUNTED) {
      all.add(strike(Kind.MOUNTED_AGAIN, node, 0, anyPause()));
    }
    for (int left = random.nextInt(3); left > 0; left--) {
      Kind kind =
          oneOf(Kind.ABSENT, Kind.POWER_CUT, Kind.DRAINED, left == 1 ? anyDamage() : Kind.ABSENT);
      all.add(random.nextInt(all.size() + 1), strike(kind, random.nextInt(nodes), 0, anyPause()));
    }
    return all;
  }

  /** Two nodes of a shard lose their disks, and the third is damaged. */
  private List<Strike> lastNodeDamaged() {
    return List.of(
        strike(oneOf(Kind.DISK_LOST, Kind.MACHINE_LOST), 0, 0, Duration.ZERO),
        strike(oneOf(Kind.DISK_LOST, Kind.MACHINE_LOST), 1, 0, Duration.ZERO),
        strike(anyDamage(), 2, 0, anyPause()));
  }

  /** One node misses more than the logs keep, and the others are damaged in different shards. */
  private List<Strike> damagedCrosswise() {
    return List.of(
        strike(Kind.ABSENT, 0, 0, Duration.ofSeconds(7)),
        strike(anyDamage(), 1, 0, Duration.ZERO),
        strike(anyDamage(), 2, 1, anyPause()));
  }

  /** Two nodes of a shard are damaged in it, while the third may be a little behind. */
  private List<Strike> damagedTwice() {
    return List.of(
        strike(Kind.ABSENT, 0, 0, Duration.ofMillis(random.nextInt(2_000))),
        strike(anyDamage(), 1, 0, Duration.ZERO),
        strike(anyDamage(), 2, 0, anyPause()));
  }

  /** A node is drained, or replaced if it stays away for long enough, amid other faults. */
  private List<Strike> duringMove() {
    List<Strike> all = anyFaults();
    Strike move =
        random.nextBoolean()
            ? strike(Kind.DRAINED, random.nextInt(3), 0, Duration.ofMillis(random.nextInt(300)))
            : strike(Kind.ABSENT, random.nextInt(3), 0, Duration.ofSeconds(9 + random.nextInt(4)));
    all.add(random.nextInt(all.size()), move);
    return all;
  }

  /** At most two disks are lost, so that each group has a survivor. */
  private List<Strike> anyFaults() {
    List<Strike> all = new ArrayList<>();
    int lostDisks = 0;
    for (int left = 2 + random.nextInt(3); left > 0; left--) {
      Kind kind =
          switch (random.nextInt(6)) {
            case 0 -> ++lostDisks > 2 ? Kind.ABSENT : oneOf(Kind.DISK_LOST, Kind.MACHINE_LOST);
            case 1 -> Kind.ABSENT;
            case 2 -> nodes > 3 ? Kind.DRAINED : anyDamage();
            default -> anyDamage();
          };
      all.add(strike(kind, random.nextInt(nodes), random.nextInt(2), anyPause()));
    }
    return all;
  }

  private Strike strike(Kind kind, int node, int shard, Duration pause) {
    return new Strike(kind, node, shard, 1 << random.nextInt(8), random.nextBoolean(), pause);
  }

  private Kind anyDamage() {
    return oneOf(Kind.KEYS_ALTERED, Kind.COMPACTION_FAILS, Kind.DOES_NOT_OPEN, Kind.READ_ERRORS);
  }

  private Kind oneOf(Kind... kinds) {
    return kinds[random.nextInt(kinds.length)];
  }

  private Duration anyPause() {
    return Duration.ofMillis(random.nextInt(random.nextBoolean() ? 1_000 : 15_000));
  }

  @Override
  public String toString() {
    return "scenario %s\n%s%s"
        .formatted(
            recipe,
            settings,
            strikes.stream().map(Strike::toString).collect(Collectors.joining("\n")));
  }
}
