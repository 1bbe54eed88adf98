package io.troupe.simulator.hunt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.group.SimulationResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The program of a {@link WorkerJvm}. Each line of its input names a simulation and a seed. When
 * the input ends, it prints where a run stands and exits, so it never outlives the hunt.
 */
final class Worker {
  static final String PASSED = "run passed: ";
  static final String FAILED = "run failed: ";

  private Worker() {}

  public static void main(String[] arguments) throws IOException {
    serve((label, seed) -> Simulation.named(label).run(seed));
  }

  static void serve(BiFunction<String, Long, SimulationResult> simulations) throws IOException {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    Thread run = Thread.currentThread();
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String[] words = line.split(" ");
      run =
          new Thread(() -> answer(() -> simulations.apply(words[0], Long.valueOf(words[1]))), line);
      run.start();
    }
    Stream.of(run.getStackTrace()).forEach(frame -> System.out.println("\tat " + frame));
    Runtime.getRuntime().halt(0);
  }

  /**
   * Two JVMs that have done the same would draw the same identity hashes, and hide their effects.
   */
  private static void skipIdentityHashes() {
    Stream.generate(Object::new)
        .limit(new SplittableRandom().nextInt(1_000))
        .forEach(System::identityHashCode);
  }

  private static void answer(Supplier<SimulationResult> run) {
    skipIdentityHashes();
    try {
      System.out.println("\n" + PASSED + Outcome.Passed.of(run.get()).toLine());
    } catch (Throwable failure) {
      failure.printStackTrace(System.out);
      String reason =
          failure instanceof InvariantViolation ? failure.getMessage() : failure.toString();
      System.out.println(FAILED + reason.lines().findFirst().orElse(""));
    }
  }
}
