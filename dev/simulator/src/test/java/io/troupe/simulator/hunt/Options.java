package io.troupe.simulator.hunt;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The command line of a hunt; see {@link #USAGE}. */
record Options(
    Duration length,
    int workers,
    List<Simulation> simulations,
    long firstSeed,
    long seeds,
    Duration limit,
    boolean runsTwice) {

  static final String USAGE =
      """
      usage: dev/hunt MINUTES [OPTION]...
        --workers N      JVMs at a time, each with a heap of 2 GiB; default: one for each core
        --only NAME,...  these simulations; default: all
        --from SEED      the first seed of each simulation; default: a random one
        --seeds N        end when each simulation has run N seeds
        --limit SECONDS  a run that takes longer has failed; default: 600
        --twice          run each seed in two JVMs, and fail if the runs differ
      or:    dev/hunt --changes SEED COUNT SECONDS
      or:    dev/hunt --repeat NAME SCENARIO [TRACE_FILE]\
      """;

  static Options parse(List<String> arguments) {
    Iterator<String> words = arguments.iterator();
    Duration length = Duration.ofMinutes(number("MINUTES", words));
    int workers = Runtime.getRuntime().availableProcessors();
    List<Simulation> simulations = Simulation.all();
    long firstSeed = new SplittableRandom().nextLong(1_000_000, 1_000_000_000);
    long seeds = Long.MAX_VALUE;
    Duration limit = Duration.ofMinutes(10);
    boolean runsTwice = false;
    while (words.hasNext()) {
      String option = words.next();
      switch (option) {
        case "--workers" -> workers = number(option, words);
        case "--only" ->
            simulations =
                Stream.of(value(option, words).split(",", -1))
                    .distinct()
                    .map(Simulation::named)
                    .toList();
        case "--from" -> firstSeed = number(option, words);
        case "--seeds" -> seeds = number(option, words);
        case "--limit" -> limit = Duration.ofSeconds(number(option, words));
        case "--twice" -> runsTwice = true;
        default -> throw new IllegalArgumentException("there is no option " + option);
      }
    }
    return new Options(length, workers, simulations, firstSeed, seeds, limit, runsTwice);
  }

  private static String value(String option, Iterator<String> words) {
    if (!words.hasNext()) {
      throw new IllegalArgumentException(option + " needs a value");
    }
    return words.next();
  }

  static int number(String option, Iterator<String> words) {
    String value = value(option, words);
    if (!value.matches("[1-9][0-9]{0,8}")) {
      throw new IllegalArgumentException(
          option + " must be a whole number from 1 to 999999999, not '" + value + "'");
    }
    return Integer.parseInt(value);
  }
}
