package io.troupe.sharding.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.job.JobRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.internal.ActorRefImpl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.PartialFunction;
import scala.runtime.BoxedUnit;

/** The rules for the packages of this module. Those for Pekko hold in {@code actors}, too. */
@Tag("structure")
class ArchitectureTest {
  private static final Pattern INTERNAL =
      Pattern.compile("io\\.troupe\\.sharding\\.internal\\.(\\w+)");

  /** The packages below {@code internal}, the lowest first. The first is generated. */
  private static final List<String> LAYERS =
      List.of(
          "proto",
          "base",
          "shard",
          "cluster",
          "node",
          "entity",
          "backup",
          "migration",
          "admin",
          "switching");

  private static final JavaClasses BOTH =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          // Generated code is half of all. Its interfaces show which messages use which.
          .withImportOption(file -> !file.contains("/proto/") || file.contains("OrBuilder"))
          .importPackages("io.troupe.actors", "io.troupe.sharding");
  private static final JavaClasses SHARDING =
      BOTH.that(JavaClass.Predicates.resideInAPackage("io.troupe.sharding.."));

  @Test
  void groups_are_used_as_an_application_uses_them() {
    noClasses()
        .should()
        .dependOnClassesThat(
            describe(
                "are internal to io.troupe.actors",
                (JavaClass used) ->
                    used.getPackageName().startsWith("io.troupe.actors.")
                        && !used.getPackageName().equals("io.troupe.actors.spi")))
        .check(SHARDING);
  }

  /** The public packages are facades, which internal ones use for their values. */
  @Test
  void internal_packages_know_each_other_one_way() {
    assertThat(
            SHARDING.stream().map(ArchitectureTest::layerOf).filter(it -> !it.isEmpty()).distinct())
        .containsExactlyInAnyOrderElementsOf(LAYERS);
    assertThat(
            SHARDING.stream()
                .filter(type -> !layerOf(type).isEmpty())
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use ->
                    LAYERS.indexOf(layerOf(use.getTargetClass()))
                        > LAYERS.indexOf(layerOf(use.getOriginClass()))))
        .as("no package uses a higher one")
        .isEmpty();
    slices().matching("io.troupe.sharding.internal.(**)").should().beFreeOfCycles().check(SHARDING);
  }

  /** Returns the package directly below {@code internal}; empty for a class outside that. */
  private static String layerOf(JavaClass type) {
    Matcher below = INTERNAL.matcher(type.getPackageName());
    return below.lookingAt() ? below.group(1) : "";
  }

  /** A class of the spi is either a way into the store, or a type that the store uses. */
  @Test
  void a_class_of_the_spi_that_internal_packages_use_does_not_use_them() {
    DescribedPredicate<JavaClass> isInternal =
        JavaClass.Predicates.resideInAPackage("io.troupe.sharding.internal..");
    noClasses()
        .that()
        .resideInAPackage("io.troupe.sharding.spi")
        .and(
            describe(
                "are used by internal packages",
                (JavaClass type) ->
                    type.getDirectDependenciesToSelf().stream()
                        .anyMatch(use -> isInternal.test(use.getOriginClass()))))
        .should()
        .dependOnClassesThat(isInternal)
        .check(SHARDING);
  }

  /** Pekko's log of dead letters throws if a null is piped to an actor that has stopped. */
  @Test
  void no_stage_without_a_value_is_piped_to_an_actor() {
    assertThat(
            BOTH.stream()
                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                .filter(call -> call.getName().equals("pipeToSelf"))
                .flatMap(pipe -> pipe.getOrigin().getMethodCallsFromSelf().stream())
                .flatMap(call -> call.getTarget().resolveMember().stream())
                .filter(called -> called.getFullName().startsWith("io.troupe."))
                .map(called -> called.getReturnType().getName() + " " + called.getFullName()))
        .isNotEmpty()
        .noneMatch(called -> called.contains("<java.lang.Void>"));
  }

  /** The runner of jobs writes the audit lines. */
  @Test
  void each_call_of_the_admin_api_is_audited_unless_it_neither_changes_nor_shows_data() {
    assertThat(
            SHARDING.get(ShardingAdmin.class).getMethods().stream()
                .filter(method -> !method.getModifiers().contains(JavaModifier.PRIVATE))
                .filter(method -> !reachesJobRunner(method, 5))
                .map(JavaMethod::getName))
        .containsOnly(
            "get",
            "self",
            "status",
            "health",
            "readiness",
            "liveness",
            "offsetsOfCopy",
            "offsetAfterCopy",
            "onBehalfOf",
            "pausingCalls",
            "allowingCalls");
  }

  private static boolean reachesJobRunner(JavaMethod method, int depth) {
    if (method.getOwner().isEquivalentTo(JobRunner.class)) {
      return !method.getModifiers().contains(JavaModifier.STATIC);
    }
    return depth > 0
        && method.getMethodCallsFromSelf().stream()
            .flatMap(call -> call.getTarget().resolveMember().stream())
            .anyMatch(called -> reachesJobRunner(called, depth - 1));
  }

  /** Goes by the sources, as bytecode has no trace of a constant's class. */
  @Test
  void an_internal_class_is_public_only_if_another_package_or_the_configuration_names_it()
      throws IOException {
    Set<String> lines = new HashSet<>();
    for (String root :
        new String[] {
          "src", "../testkit/src/main", "../dev/simulator/src/main", "../dev/system/store/src"
        }) {
      try (Stream<Path> files = Files.walk(Path.of(root))) {
        for (Path file : files.filter(it -> it.toString().matches(".*\\.(java|conf)")).toList()) {
          Files.readAllLines(file).stream()
              .filter(it -> it.contains("io.troupe.sharding.internal."))
              .forEach(lines::add);
        }
      }
    }
    String sources = String.join("\n", lines);

    assertThat(
            SHARDING.stream()
                .filter(type -> type.getPackageName().contains(".internal."))
                .filter(type -> !type.getPackageName().contains(".proto."))
                .filter(type ->
                    type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC))
                .map(JavaClass::getName)
                .filter(name -> !sources.contains(name)))
        .isEmpty();
  }

  @Test
  void the_internals_of_pekko_are_used_in_one_package_of_each_module() {
    PekkoInternals internals = new PekkoInternals();

    assertThat(
            BOTH.stream()
                .filter(type -> !type.getPackageName().matches(".*\\.internal(\\.base)?\\.pekko"))
                // It cannot be loaded without Cluster Bootstrap.
                .filter(type -> !type.getSimpleName().equals("TroupeJoinDecider"))
                .flatMap(type ->
                    internals.usedBy(type).stream().map(it -> type.getName() + " uses " + it))
                .sorted())
        .isEmpty();
  }

  @Test
  void each_kind_of_internal_use_is_found() {
    JavaClass intruder = new ClassFileImporter().importClass(Intruder.class);

    assertThat(new PekkoInternals().usedBy(intruder))
        .anyMatch(use -> use.endsWith(".internal.ActorRefImpl"))
        .anyMatch(use -> use.endsWith(".ActorCell"))
        .anyMatch(use -> use.contains(".aroundReceive("))
        .anyMatch(use -> use.contains(".isTerminated("))
        .noneMatch(use -> use.endsWith(".ActorRef") || use.contains(".path("));
  }

  private abstract static class Intruder extends AbstractActor {
    abstract void inInternalPackage(ActorRefImpl<?> ref);

    abstract void privateClass(ActorCell cell);

    @SuppressWarnings("deprecation")
    boolean privateMethod(ActorRef ref) {
      return ref.isTerminated() && ref.path().name().isEmpty();
    }

    @Override
    public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {}
  }
}
