package io.troupe.simulator.actors;

import io.troupe.simulator.Seed;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A part that a run of the store has or lacks. Each draws from a random stream of its own. */
enum Ingredient {
  // Workloads.
  REGISTERS(25),
  READERS(10, REGISTERS),
  LATE_TYPES(12),
  PLUGINS(15),
  LEDGERS(30),
  QUERIES(50),
  TRANSFERS(30, LEDGERS),
  CALLS(30, LEDGERS),
  VIEWS(30, LEDGERS),
  FAN_IN(10),
  LEASES(15),
  PROJECTIONS(15),
  MENDS(15),
  BAD_RELEASE(12),
  RESIDENTS(12),
  BACKUPS(20),
  /** Scheduled backups, whose chains overlap. */
  SCHEDULE(30, BACKUPS),

  // Operators.
  DRAINS(50),
  REPLICA_CHANGES(12),
  RESTORE(25),
  ENCRYPTION(30),
  /** The nodes begin at the oldest compatibility level, and are upgraded one by one. */
  UPGRADE(25),
  /** The nodes begin with different versions of the view, or without the view. */
  RELEASES(50),

  // Faults.
  SHORT_FAULTS(75),
  OUTAGES(30),
  /** Each outage leaves connections that do not deliver. */
  TCP(10, OUTAGES),
  WRONG_TIME(20),
  FULL_DISKS(10),
  /** An outage that outlasts the receipts of sends and of automatic keys. */
  LONG_OUTAGE(12),
  /** A node stays down until the other nodes have served all clients. */
  DEAD_NODE(25),
  /** A quiet time at the end, in which all keys expire. */
  EXPIRY(12),
  /** Old messages arrive just when what they have granted or stored runs out. */
  OLD_MESSAGES(25),

  // The application and the nodes.
  /** Ledgers are supervised and intercepted, may be remembered, and may throw after a write. */
  TRAITS(50),
  /** Short logs, small budgets, and few active entities. */
  TIGHT_SETTINGS(85),
  /** Small pages, steps and caches. */
  SMALL_LIMITS(50),
  /** Each node starts as in a new JVM, and takes its shards back slowly. */
  COLD_STARTS(15),
  SHUFFLED_TURNS(50);

  private final int percent;
  private final @Nullable Ingredient needed;

  Ingredient(int percent) {
    this(percent, null);
  }

  Ingredient(int percent, @Nullable Ingredient needed) {
    this.percent = percent;
    this.needed = needed;
  }

  /**
   * Returns the labels of a seed's ingredients. It leaves out the pairs that cost too much CPU.
   *
   * @param given the run has these, and no other workloads; none to draw the workloads too
   */
  static List<String> draw(long seed, List<Ingredient> given) {
    Set<Ingredient> all = EnumSet.range(given.isEmpty() ? REGISTERS : DRAINS, SHUFFLED_TURNS);
    all.removeIf(it -> new Seed(seed).stream("has " + it).nextInt(100) >= it.percent);
    if (!Collections.disjoint(all, List.of(OUTAGES, TCP))
        && new Seed(seed).stream("steady").nextInt(4) == 0) {
      all.removeAll(unsteady()); // by chance alone, hardly any run would lack them all
    }
    all.addAll(given);
    List<Ingredient> lengthy =
        List.of(OUTAGES, TCP, LONG_OUTAGE, RESTORE, EXPIRY, FAN_IN, MENDS, PLUGINS);
    if (!Collections.disjoint(all, lengthy)) {
      all.removeAll(given.contains(SCHEDULE) ? lengthy : List.of(SCHEDULE));
    }
    if (all.contains(PLUGINS)) {
      all.remove(TIGHT_SETTINGS);
    } else if (all.contains(QUERIES)) {
      all.add(LEDGERS);
    }
    return all.stream().map(Ingredient::label).toList();
  }

  /** Adds the ledgers to ingredients in which no client would write. */
  static Set<Ingredient> withWorkload(Set<Ingredient> named) {
    Set<Ingredient> writers = EnumSet.range(REGISTERS, SCHEDULE);
    writers.removeAll(List.of(LATE_TYPES, QUERIES));
    Set<Ingredient> all = EnumSet.copyOf(named);
    if (Collections.disjoint(all, writers)) {
      all.add(LEDGERS);
    }
    return all;
  }

  /** Without these, shards stay in their places, and two of their states may be damaged. */
  static Set<Ingredient> unsteady() {
    return EnumSet.of(
        SHORT_FAULTS, TIGHT_SETTINGS, DRAINS, REPLICA_CHANGES, LONG_OUTAGE, FULL_DISKS, DEAD_NODE);
  }

  /** Returns the ingredients with these labels, and those that they need. */
  static Set<Ingredient> named(List<String> labels) {
    Set<Ingredient> all = EnumSet.noneOf(Ingredient.class);
    List<String> known = Stream.of(values()).map(Ingredient::label).toList();
    for (String label : labels) {
      if (!known.contains(label)) {
        throw new IllegalArgumentException(
            "there is no ingredient '" + label + "': choose from " + known);
      }
      Ingredient found = List.of(values()).get(known.indexOf(label));
      Collections.addAll(all, found, Objects.requireNonNullElse(found.needed, found));
    }
    return all;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
