package io.troupe.bench.events;

import static io.troupe.bench.events.Contestant.PG1;
import static io.troupe.bench.events.Contestant.PG3;
import static io.troupe.bench.events.Contestant.RELEASE;
import static io.troupe.bench.events.Contestant.TROUPE;

import io.troupe.bench.driver.Figure;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The comparisons of {@link EventsBenchmark}, in the order in which they are made. */
enum Phase {
  START("events/s in the first ten seconds", Figure.RATE, Load.FIRST_EVENTS),
  EVENTS("events/s", Figure.RATE, Load.EVENTS),
  PERSIST("one persist at the entity's node, p50 ms", Figure.P50_MILLIS, Load.PERSIST),
  ANSWERS("answers/s from memory", Figure.RATE, Load.ANSWERS),
  LOCAL("answers/s from memory, at the entity's node", Figure.RATE, Load.LOCAL_ANSWERS),
  CREATE("entities created/s", Figure.RATE, Load.CREATE),
  ENTITIES("µs of CPU for an event", Figure.CPU_MICROS, Load.EVENTS),
  SLEEPING("MiB of heap", Figure.USED_MEBIBYTES, Load.SLEEPERS),
  STORED("µs of CPU for an event", Figure.CPU_MICROS, Load.FEW_EVENTS),
  SHARDS("µs of CPU for an event with 127 shards", Figure.CPU_MICROS, Load.EVENTS),
  MINUTE("events/s in turns of a minute", Figure.RATE, Load.WITHOUT_SNAPSHOTS),
  LARGE("events/s", Figure.RATE, Load.AFTER_HISTORY),
  GROUPS("100 groups, writes/s", Figure.RATE, Load.GROUPS),
  GROUP("one group, writes/s", Figure.RATE, Load.GROUP),
  SINGLE("one group, one write at a time, p50 ms", Figure.P50_MILLIS, Load.SINGLE_WRITE);

  /** The phases of a stage share their JVMs. */
  enum Stage {
    /** Entities, in a new JVM for each turn. */
    COLD,
    ENTITIES,
    GROUPS
  }

  /** A contestant under a load. */
  record Entry(Contestant contestant, Load load) {
    @Override
    public String toString() {
      return (contestant.title() + " " + load.remark()).strip();
    }
  }

  /** The phases that run unless the user chooses. The others take long, or much of the disk. */
  static final List<Phase> USUAL = List.copyOf(EnumSet.complementOf(EnumSet.of(MINUTE, LARGE)));

  private static final double START_SECONDS = 10;

  /** The time of a single write drifts within seconds, so its turns are short and many. */
  private static final int SINGLE_TURNS_PER_ROUND = 4;

  private final String title;
  private final Figure figure;
  private final Load load;

  Phase(String title, Figure figure, Load load) {
    this.title = title;
    this.figure = figure;
    this.load = load;
  }

  String title() {
    return title;
  }

  /** Returns the figure that is compared. */
  Figure figure() {
    return figure;
  }

  Stage stage() {
    return switch (this) {
      case START -> Stage.COLD;
      case GROUPS, GROUP, SINGLE -> Stage.GROUPS;
      default -> Stage.ENTITIES;
    };
  }

  /** Returns who takes part unless the user chooses. */
  List<Contestant> usualContestants() {
    return switch (this) {
      case SHARDS -> List.of(TROUPE);
      case MINUTE, LARGE -> List.of(TROUPE, PG3);
      default -> stage() == Stage.ENTITIES ? List.of(TROUPE, PG3, PG1) : List.of(TROUPE, RELEASE);
    };
  }

  /** Returns Troupe's entries, whose figures are divided by those of the {@link #references}. */
  List<Entry> subjects(List<Contestant> contestants) {
    List<Load> loads =
        switch (this) {
          case PERSIST -> List.of(load, Load.PERSIST_UNDER_LEASE);
          case ANSWERS -> List.of(load, Load.ANSWERS_UNDER_LEASE);
          case LOCAL -> List.of(load, Load.LOCAL_ANSWERS_UNDER_LEASE);
          case ENTITIES -> List.of(Load.MANY_ENTITIES);
          case SLEEPING -> List.of(Load.MORE_SLEEPERS);
          case STORED -> List.of(Load.MANY_EVENTS);
          default -> List.of(load);
        };
    return contestants.contains(TROUPE)
        ? loads.stream()
            .map(own -> new Entry(this == SHARDS ? Contestant.MANY_SHARDS : TROUPE, own))
            .toList()
        : List.of();
  }

  /** Returns the entries of the rivals; where growth is measured, that of Troupe without it. */
  List<Entry> references(List<Contestant> contestants) {
    return contestants.stream()
        .filter(
            contestant ->
                switch (this) {
                  case ENTITIES, SLEEPING, STORED, SHARDS -> contestant.equals(TROUPE);
                  case GROUPS, GROUP, SINGLE -> contestant.isRelease();
                  default -> !contestant.equals(TROUPE);
                })
        .map(contestant -> new Entry(contestant, load))
        .toList();
  }

  /** Returns all entries in the order of the first round. */
  List<Entry> entries(List<Contestant> contestants) {
    List<Entry> entries = new ArrayList<>(subjects(contestants));
    entries.addAll(this == SLEEPING ? 0 : entries.size(), references(contestants));
    return entries;
  }

  /** Returns the turns of each entry. Entities that were created stay, so the heap has only one. */
  int turns(int rounds) {
    return switch (this) {
      case SLEEPING -> 1;
      case SINGLE -> rounds * SINGLE_TURNS_PER_ROUND;
      default -> rounds;
    };
  }

  double secondsOfTurn(double seconds) {
    return switch (this) {
      case START -> START_SECONDS;
      case MINUTE -> TimeUnit.MINUTES.toSeconds(1);
      case SINGLE -> seconds / SINGLE_TURNS_PER_ROUND;
      default -> seconds;
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
