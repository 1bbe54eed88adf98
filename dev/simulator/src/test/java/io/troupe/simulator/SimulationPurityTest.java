package io.troupe.simulator;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.time.Clock;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulations of the pure protocols use nothing that would make a run depend on more than its seed.
 */
@Tag("structure")
class SimulationPurityTest {
  private static final JavaClasses SIMULATION =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          // Real actors need files, and know that there are threads.
          .withImportOption(file -> !file.contains("/simulator/actors/"))
          .importPackages("io.troupe.simulator");

  @Test
  void simulation_reads_no_clock() {
    noClasses()
        .should()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(Clock.class)
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(Instant.class)
        .check(SIMULATION);
  }

  @Test
  void simulation_starts_no_thread_and_touches_no_file() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .areAssignableTo(Thread.class)
        .orShould()
        .dependOnClassesThat()
        .resideInAnyPackage("java.util.concurrent..", "java.nio.file..", "java.net..")
        .check(SIMULATION);
  }

  @Test
  void simulation_draws_from_its_seed_only() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .areAssignableTo(Random.class)
        .orShould()
        .callMethod(Math.class, "random")
        .orShould()
        .callMethod(System.class, "identityHashCode", Object.class)
        .check(SIMULATION);
  }

  @Test
  void simulation_of_protocols_knows_no_actors() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("io.troupe.actors..", "org.apache..")
        .check(SIMULATION);
  }
}
