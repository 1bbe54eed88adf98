package io.troupe.simulator.hunt;

import static io.troupe.simulator.raft.RaftSimulations.RAFT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.troupe.simulator.Coverage;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.actors.ActorSimulations;
import io.troupe.simulator.group.SimulationResult;
import io.troupe.simulator.paxos.PaxosSimulations;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class HuntTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(printed, true, UTF_8);

  @TempDir Path directory;

  /** A worker whose first seeds each go wrong in another way. */
  static final class Faulty {
    public static void main(String[] arguments) throws IOException {
      Worker.serve((label, seed) ->
          new SimulationResult(1, 1, fingerprint(seed.intValue()), new Coverage(), 0));
    }

    private static long fingerprint(int seed) {
      return switch (seed) {
        case 0 -> hang();
        case 1 -> throw new InvariantViolation("I1", "two leaders");
        case 2 -> new long[100_000_000].length;
        case 3 -> ProcessHandle.current().pid();
        default -> seed;
      };
    }

    private static long hang() {
      new Semaphore(0).acquireUninterruptibly();
      return 0;
    }
  }

  private static WorkerJvm faulty() {
    return new WorkerJvm(Faulty.class, "-Xmx32m", "-XX:TieredStopAtLevel=1");
  }

  private static List<String> words(String line) {
    return List.of(line.split(" "));
  }

  @Test
  void a_hunt_goes_on_after_each_failure_and_says_how_to_repeat_it() throws Exception {
    Options options = Options.parse(words("60 --only raft --from 1 --seeds 4 --workers 1 --twice"));

    assertThat(new Hunt(options, HuntTest::faulty, directory, out).run()).isFalse();

    assertThat(printed.toString(UTF_8))
        .containsSubsequence(
            "I1 violated: two leaders",
            "dev/hunt --repeat raft 1",
            "OutOfMemoryError",
            "dev/hunt --repeat raft 2",
            "L5 violated",
            "dev/hunt --repeat raft 3",
            "1 runs passed, 3 failed");
    assertThat(directory.resolve("raft-1.txt")).content().contains("Faulty.fingerprint");
  }

  @Test
  void a_run_that_hangs_fails_and_the_next_one_passes() throws IOException {
    try (WorkerJvm jvm = faulty()) {
      assertThat(jvm.run(RAFT.label(), 0, Duration.ofSeconds(1)))
          .asString()
          .contains("no end within 1 s");
      assertThat(jvm.run(RAFT.label(), 4, PATIENCE)).isInstanceOf(Outcome.Passed.class);
    }
  }

  @Test
  void the_printed_command_repeats_the_run() throws Exception {
    Simulation synod = PaxosSimulations.SYNOD;
    Path trace = directory.resolve("trace");
    List<String> arguments =
        Stream.concat(words(synod.command(3)).stream().skip(1), Stream.of(trace.toString()))
            .toList();

    assertThat(HuntCommand.run(arguments, out)).isZero();

    assertThat(printed.toString(UTF_8)).contains(Outcome.Passed.of(synod.run(3)).toString());
    assertThat(trace).isNotEmptyFile();
  }

  @Test
  void a_case_that_never_happens_in_enough_runs_is_a_failure() {
    Results results = new Results(Options.parse(words("1 --only stops")));
    for (int run = 0; run < ActorSimulations.STOPS.enoughRuns(); run++) {
      assertThat(results.failures()).isEmpty();
      results.passed(results.next().orElseThrow(), 1, Set.of());
    }
    assertThat(results.failures()).singleElement().asString().contains("L4");
  }

  @ParameterizedTest
  @CsvSource({
    "soon, MINUTES must be",
    "1 --workers, --workers needs a value",
    "1 --only rafts, choose from [raft",
    "1 --fast, no option --fast",
    "--repeat raft, needs a simulation and a scenario"
  })
  void bad_arguments_are_named(String arguments, String error) throws Exception {
    assertThat(HuntCommand.run(words(arguments), out)).isEqualTo(2);
    assertThat(printed.toString(UTF_8)).contains(error, "usage:");
  }

  @Test
  void the_hunt_has_every_simulation() {
    JavaClasses classes =
        new ClassFileImporter()
            .withImportOption(file -> !file.contains("$"))
            .importPackages("io.troupe.simulator");
    List<String> hunted =
        Simulation.all().stream()
            .map(it -> classes.get(it.getClass()))
            .distinct()
            .flatMap(list -> list.getAccessesFromSelf().stream())
            .map(access -> access.getTargetOwner().getName())
            .distinct()
            .toList();

    assertThat(classes.stream().filter(HuntTest::isSimulation).map(JavaClass::getName))
        .as("add each simulation to one of the enums of Simulation.all()")
        .isNotEmpty()
        .isSubsetOf(hunted);
  }

  /** A simulation has that name, or is a test that draws from a seed which it is given. */
  private static boolean isSimulation(JavaClass type) {
    return type.getSimpleName().matches("(?!Entity).+Simulation")
        || (type.getSimpleName().endsWith("Test")
            && type.getConstructorCallsFromSelf().stream()
                .filter(call ->
                    call.getOrigin().getRawParameterTypes().stream()
                        .anyMatch(it -> it.isEquivalentTo(long.class)))
                .anyMatch(call ->
                    call.getTargetOwner().getSimpleName().matches("(Splittable)?Random|Seed")));
  }
}
