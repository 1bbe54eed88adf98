package io.troupe.simulator.hunt;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.actors.MutantLoader;
import io.troupe.simulator.actors.StoreSimulations;
import io.troupe.simulator.group.SimulationResult;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws {@link LineChange}s of the store's code, and gives the simulation some time for each. */
record ChangeHunt(int seed, int count, int seconds, PrintStream out) {
  private static final Path CLASSES =
      Path.of("sharding/target/classes/io/troupe/sharding/internal");

  /** The packages with the promises that the simulation checks. */
  private static final String STORE =
      "(shard|plugins|backup|lease|mend|entity\\.(delivery|hosting|link|once|routing|views))\\..*\\.class";

  /** The program of a JVM with one change. */
  public static void main(String[] arguments) throws IOException {
    MutantLoader mutant =
        new MutantLoader(
            List.of(new LineChange(System.getProperty("class"), Integer.getInteger("place"))));
    Worker.serve((label, seed) -> {
      try {
        String found = mutant.violation(label, seed);
        if (!found.isEmpty()) {
          throw new AssertionError(found);
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
      Coverage coverage = new Coverage();
      coverage.count(LineChange.REACHED, Boolean.getBoolean(LineChange.REACHED) ? 1 : 0);
      return new SimulationResult(0, 0, 0, coverage, 0);
    });
  }

  boolean run() throws IOException {
    for (var change : draw()) {
      out.printf(
          "%s, %s: %s%n", change.getKey().inClass(), change.getValue(), hunt(change.getKey()));
    }
    return true;
  }

  /** Returns the changes with their descriptions. */
  List<Map.Entry<LineChange, String>> draw() throws IOException {
    List<Map.Entry<LineChange, String>> all = new ArrayList<>();
    try (Stream<Path> files = Files.walk(CLASSES)) {
      for (Path file : files.sorted().toList()) {
        String name = CLASSES.relativize(file).toString().replace(File.separatorChar, '.');
        List<String> texts =
            name.matches(STORE) ? LineChange.allIn(Files.readAllBytes(file)) : List.of();
        IntStream.range(0, texts.size())
            .forEach(it ->
                all.add(Map.entry(new LineChange(name.replace(".class", ""), it), texts.get(it))));
      }
    }
    Collections.shuffle(all, new Random(seed));
    return all.subList(0, Math.min(count, all.size()));
  }

  /** The runs of the tests come first, and then drawn runs. */
  String hunt(LineChange change) throws IOException {
    long endNanos = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    boolean isReached = false;
    int runs = 0;
    List<Map.Entry<Long, String>> fixed = StoreSimulations.fixedRuns();
    try (WorkerJvm jvm =
        new WorkerJvm(
            ChangeHunt.class, "-Dclass=" + change.inClass(), "-Dplace=" + change.place())) {

      while (System.nanoTime() - endNanos < 0) {
        var next = runs < fixed.size() ? fixed.get(runs) : Map.entry((long) runs, "store");
        runs++;
        Outcome outcome =
            jvm.run(next.getValue(), next.getKey(), Duration.ofSeconds(Math.max(seconds, 120)));
        if (outcome instanceof Outcome.Failed failed) {
          return "FOUND by run %d after %d s: %.200s"
              .formatted(
                  runs,
                  seconds + Duration.ofNanos(System.nanoTime() - endNanos).toSeconds(),
                  failed.reason());
        }
        isReached |= ((Outcome.Passed) outcome).happened().contains(LineChange.REACHED);
      }
    }
    return (isReached ? "SURVIVED " : "NOT REACHED in ") + runs + " runs";
  }
}
