package io.troupe.demo;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What holds for all modules. Each has rules of its own beside it. */
@Tag("structure")
class ArchitectureTest {
  private static final JavaClasses TROUPE =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          // Generated code is half of all. Its interfaces show which messages use which.
          .withImportOption(file -> !file.contains("/proto/") || file.contains("OrBuilder"))
          .importPackages("io.troupe");

  private static final Pattern PICTURE = Pattern.compile("(?s)```mermaid\ngraph RL\n(.*?)```");
  private static final Pattern ARROW = Pattern.compile("(\\w+) --> (\\w+)");

  private static List<String> pictures;

  @BeforeAll
  static void read() throws IOException {
    pictures =
        PICTURE
            .matcher(Files.readString(Path.of("../../docs/internals/architecture.md")))
            .results()
            .map(MatchResult::group)
            .toList();
  }

  /**
   * These start a thread of the JDK that never ends, and for which {@code mvn exec:java} waits. Use
   * the scheduler of the ActorSystem.
   */
  @Test
  void no_library_starts_the_delay_thread_of_the_jdk() {
    Set<String> starting = Set.of("orTimeout", "completeOnTimeout", "delayedExecutor");

    assertThat(
            TROUPE.stream()
                .filter(type -> !type.getName().matches("io\\.troupe\\.(app|cli|demo)\\..*"))
                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                .filter(call -> call.getTargetOwner().isAssignableTo(CompletableFuture.class))
                .filter(call -> starting.contains(call.getName()))
                .map(call -> call.getOrigin().getFullName()))
        .isEmpty();
  }

  /** Records show what they have by methods, so an Optional is right there. */
  @Test
  void no_field_is_an_optional() {
    fields()
        .that()
        .areDeclaredInClassesThat()
        .areNotRecords()
        .should()
        .notHaveRawType(Optional.class)
        .check(TROUPE);
  }

  /** The benchmarks are not built with the rest. */
  @Test
  void the_picture_of_the_modules_is_that_of_the_imports() {
    Map<String, Set<String>> drawn = arrows(pictures.get(0));
    drawn.remove("bench");

    compare(drawn, used("io.troupe."));
  }

  @Test
  void the_picture_of_the_actors_is_that_of_the_imports() {
    compare(arrows(pictures.get(1)), used("io.troupe.actors.internal."));
  }

  @Test
  void the_picture_of_a_group_is_that_of_the_imports() {
    compare(arrows(pictures.get(2)), used("io.troupe.actors.internal.group."));
  }

  @Test
  void the_picture_of_sharding_is_that_of_the_imports() {
    compare(arrows(pictures.get(3)), used("io.troupe.sharding.internal."));
  }

  /** What is used is drawn as an arrow, or as a way of several; and what is drawn is used. */
  private static void compare(Map<String, Set<String>> drawn, Map<String, Set<String>> used) {
    used.forEach((from, to) -> assertThat(reached(drawn, from)).as(from).containsAll(to));
    drawn.forEach((from, to) -> assertThat(used.get(from)).as(from).containsAll(to));
  }

  private static Map<String, Set<String>> arrows(String picture) {
    Map<String, Set<String>> arrows = new HashMap<>();
    ARROW
        .matcher(picture)
        .results()
        .forEach(arrow ->
            arrows.computeIfAbsent(arrow.group(1), any -> new HashSet<>()).add(arrow.group(2)));
    return arrows;
  }

  private static Set<String> reached(Map<String, Set<String>> arrows, String from) {
    Set<String> reached = new HashSet<>();
    for (String next : arrows.getOrDefault(from, Set.of())) {
      reached.add(next);
      reached.addAll(reached(arrows, next));
    }
    return reached;
  }

  /** Returns which packages below {@code parent} use which others there. */
  private static Map<String, Set<String>> used(String parent) {
    UnaryOperator<String> below =
        name -> name.startsWith(parent) ? name.substring(parent.length()).split("\\.")[0] : "";
    Map<String, Set<String>> used = new HashMap<>();
    for (JavaClass user : TROUPE) {
      String from = below.apply(user.getPackageName());
      user.getDirectDependenciesFromSelf().stream()
          .map(dependency -> below.apply(dependency.getTargetClass().getPackageName()))
          .filter(to -> !from.isEmpty() && !to.isEmpty() && !to.equals(from))
          .forEach(to -> used.computeIfAbsent(from, any -> new HashSet<>()).add(to));
    }
    return used;
  }
}
