package io.troupe.compatibility.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.troupe.protocols.InternalApi;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import troupe.shaded.protobuf.ByteString;

@Tag("ci")
public class ApiBoundaryTest {
  private static final int MAX_LISTED_TYPES = 112;

  private static final List<String> PUBLISHED =
      List.of("protocols", "persistence", "actors", "sharding", "testkit");

  private static final JavaClasses TROUPE =
      TroupeClasses.inFiles(file -> !file.contains("/persistence/engine/")); // troupe-leveldb

  @Test
  void the_javadoc_of_actors_and_sharding_lists_at_most_112_types() {
    List<String> listed =
        Stream.of("actors", "sharding")
            .flatMap(module -> typesOf(module).filter(new PublishedJavadoc(module)::lists))
            .map(JavaClass::getName)
            .sorted()
            .toList();
    System.out.println("The Javadoc of actors and sharding lists " + listed.size() + " types.");

    assertThat(listed)
        .contains("io.troupe.actors.Outcome$Committed", "io.troupe.sharding.ReplicatedSharding")
        .hasSizeLessThanOrEqualTo(MAX_LISTED_TYPES);
  }

  @ParameterizedTest
  @FieldSource("PUBLISHED")
  void the_javadoc_lists_the_api_and_nothing_internal(String module) {
    PublishedJavadoc javadoc = new PublishedJavadoc(module);

    assertThat(
            typesOf(module).filter(javadoc::lists).filter(Api::isInternal).map(JavaClass::getName))
        .as("internal types: add them to javadoc.internalSources in the POM")
        .isEmpty();
    assertThat(
            typesOf(module)
                .filter(Api::includes)
                .filter(type -> !javadoc.lists(type))
                .map(JavaClass::getName))
        .as("types that the Javadoc leaves out: annotate them @InternalApi")
        .isEmpty();
  }

  @ParameterizedTest
  @FieldSource("PUBLISHED")
  void no_signature_of_the_api_has_an_internal_type(String module) {
    assertThat(typesOf(module).filter(Api::includes).flatMap(type -> Api.leaks(type).stream()))
        .isEmpty();
  }

  /** The Javadoc tool of JDK 17 crashes on such a type, with "unknown element". */
  @ParameterizedTest
  @FieldSource("PUBLISHED")
  void no_listed_package_has_a_left_out_record_with_a_nested_type(String module) {
    PublishedJavadoc javadoc = new PublishedJavadoc(module);
    List<String> listedPackages =
        typesOf(module).filter(javadoc::lists).map(JavaClass::getPackageName).toList();

    assertThat(
            typesOf(module)
                .filter(type -> Api.isVisible(type) && !javadoc.lists(type))
                .filter(type -> listedPackages.contains(type.getPackageName()))
                .filter(type -> type.getEnclosingClass().filter(JavaClass::isRecord).isPresent())
                .map(JavaClass::getName))
        .isEmpty();
  }

  @Test
  void the_demo_node_uses_only_the_api() {
    assertThat(
            typesOf("app")
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> Api.isOurs(use.getTargetClass()))
                .filter(use -> Api.isInternal(use.getTargetClass()))
                .map(use ->
                    use.getOriginClass().getName() + " uses " + use.getTargetClass().getName())
                .distinct())
        .isEmpty();
  }

  /** A name that users should leave goes at once, with its replacement in the changelog. */
  @Test
  void nothing_is_deprecated() {
    assertThat(TROUPE.stream().filter(it -> !it.getPackageName().contains(".proto")))
        .isNotEmpty()
        .noneMatch(type -> type.isAnnotatedWith(Deprecated.class))
        .flatMap(JavaClass::getMembers)
        .noneMatch(member -> member.isAnnotatedWith(Deprecated.class));
  }

  @Test
  void an_internal_type_is_found_wherever_a_signature_has_it() {
    JavaClass leaky =
        new ClassFileImporter()
            .importClasses(Leaky.class, Inherited.class, Hidden.class, Failure.class)
            .get(Leaky.class);

    assertThat(Api.leaks(leaky))
        .map(line -> line.replaceAll("[\\w.]+\\$|\\(.*\\)| shows.*", ""))
        .containsExactlyInAnyOrder(
            "Leaky",
            "Leaky.<init>",
            "Leaky.field",
            "Leaky.nested",
            "Leaky.array",
            "Leaky.bound",
            "Leaky.thrown",
            "Leaky.shaded",
            "Leaky.invisible",
            "Inherited.inherited");
  }

  private static Stream<JavaClass> typesOf(String module) {
    List<JavaClass> types =
        TROUPE.stream()
            .filter(type -> type.getName().startsWith("io.troupe." + module + "."))
            .toList();
    assertThat(types).as(module).isNotEmpty();
    return types.stream();
  }

  @InternalApi
  public interface Hidden {}

  @InternalApi
  public static final class Failure extends Exception {}

  abstract static class Inherited {
    public abstract Hidden inherited();
  }

  /** Has an internal type in each place that counts, and in one that does not. */
  public abstract static class Leaky extends Inherited implements Supplier<Hidden> {
    protected List<Hidden> field = List.of();

    protected Leaky(Hidden parameter) {}

    public abstract Map<String, List<? extends Hidden>> nested();

    public abstract void array(Hidden[] values);

    public abstract <T extends Hidden> void bound();

    public abstract void thrown() throws Failure;

    public abstract ByteString shaded();

    public abstract Inherited invisible();

    abstract Hidden notOffered();
  }
}
