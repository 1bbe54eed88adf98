package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.actors.evidence.Findings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The simulations find the bugs of {@code planted-bugs.txt}: each is an {@link OmittedCall}, a
 * {@link ChangedValue} or a {@link WrongValue} in Troupe's own classes. The tag {@code ci} has a
 * sample; {@code .ci/full} runs the others.
 */
@Execution(ExecutionMode.CONCURRENT)
class PlantedBugsTest {
  @TestFactory
  @Tag("ci")
  Stream<DynamicTest> a_sample_of_the_bugs_is_found() throws IOException {
    return bugsOf("ci");
  }

  @TestFactory
  @Tag("soak")
  Stream<DynamicTest> the_other_bugs_are_found() throws IOException {
    return bugsOf("full");
  }

  /** These runs find the bugs in rows, so the shard's check is what protects here. */
  @Test
  @Tag("soak")
  void the_shards_check_is_enough_without_the_precautions_of_hosts() throws Exception {
    MutantLoader mutant =
        plant("Keyed:repeated:setIsFirst:clearSeen CommandWrite:stored:voidTimers");
    List<String[]> rows =
        rows("/planted-bugs.txt").filter(it -> it[1].contains(" ShardRows:")).toList();

    assertThat(rows).isNotEmpty();
    for (String[] row : rows) {
      assertThat(mutant.violation(row[2], Long.parseLong(row[3]))).isEmpty();
    }
  }

  /** Each of these runs shows what its check of evidence adds. */
  @TestFactory
  @Tag("soak")
  Stream<DynamicTest> other_checks_miss_the_bugs_of_evidence_unless_a_row_names_one()
      throws IOException {
    return rows("/planted-bugs.txt")
        .filter(it -> isOfEvidence(it) && it.length == 6)
        .filter(PlantedBugsTest::isSelected)
        .map(it -> DynamicTest.dynamicTest(it[1], () -> requireMissedByOthers(it)));
  }

  @Test
  @Tag("soak")
  void a_failure_shrinks_to_the_workload_that_it_needs() throws Exception {
    assertThat(plant("Events:isTakenWithType:isOther").violation("shrunk-entities", 1))
        .containsPattern("shrunk: dev/hunt --repeat store 1/.*/with=registers(,[a-z-]+)?(/|$)");
  }

  static Stream<String[]> rows(String file) throws IOException {
    try (InputStream table = PlantedBugsTest.class.getResourceAsStream(file)) {
      return new String(table.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(it -> !it.startsWith("#"))
          .map(it -> it.split(" \\| "));
    }
  }

  private static Stream<DynamicTest> bugsOf(String script) throws IOException {
    return rows("/planted-bugs.txt")
        .filter(it -> it[0].equals(script) && isSelected(it))
        .map(it -> DynamicTest.dynamicTest(it[1], () -> requireFound(it)));
  }

  /** {@code -Dbug} has a part of the bug or of its run, or several parts with {@code |} between. */
  private static boolean isSelected(String[] row) {
    return Stream.of(System.getProperty("bug", "").split("\\|", -1))
        .anyMatch(part -> row[1].contains(part) || row[2].contains(part));
  }

  private static MutantLoader plant(String calls) {
    return new MutantLoader(Stream.of(calls.split(" ")).map(PlantedBugsTest::parse).toList());
  }

  /** The checks of evidence come first, and would keep a bug from the check that it is to test. */
  private static MutantLoader plantWithoutEvidence(String calls) throws ClassNotFoundException {
    MutantLoader mutant = plant(calls + " Findings:require:accept");
    mutant.loadClass(Findings.class.getName()); // also for simulations that do not use it
    return mutant;
  }

  private static boolean isOfEvidence(String[] row) {
    return row[5].startsWith("G");
  }

  private static MutantLoader.Bug parse(String text) {
    if (WrongValue.isMeantBy(text)) {
      return WrongValue.parse(text);
    }
    return ChangedValue.isMeantBy(text) ? ChangedValue.parse(text) : OmittedCall.parse(text);
  }

  private static void requireMissedByOthers(String[] row) throws ReflectiveOperationException {
    assertThat(plantWithoutEvidence(row[1]).violation(row[2], Long.parseLong(row[3]))).isEmpty();
  }

  private static void requireFound(String[] row) throws ReflectiveOperationException {
    MutantLoader mutant = isOfEvidence(row) ? plant(row[1]) : plantWithoutEvidence(row[1]);
    int first = Integer.parseInt(row[3]);
    String wanted = "(?s)" + row[5] + " violated: .*";
    String found = "";
    int seed = first - 1;
    while (!found.matches(wanted) && seed + 1 < first + Integer.parseInt(row[4])) {
      found = mutant.violation(row[2], ++seed);
    }
    System.out.printf(
        "%s: searched from seed %d to seed %d: %s%n",
        row[1], first, seed, found.lines().findFirst().orElse("not found"));

    assertThat(found).as("what was found without " + row[1]).matches(wanted);
  }
}
