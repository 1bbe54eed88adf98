package io.troupe.compatibility.api;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The published classes and those of the demo node. They are read once, as that takes seconds. */
public final class TroupeClasses {
  /** Of all test classes, only the contracts for authors of plugins are published. */
  private static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(
              file -> !file.contains("/test-classes/") || file.contains("/persistence/contract/"))
          // Generated code is half of all. Its interfaces show which messages use which.
          .withImportOption(file -> !file.contains("/proto/") || file.contains("OrBuilder"))
          .importPackages(
              Stream.of(
                      "protocols",
                      "persistence",
                      "actors",
                      "sharding",
                      "testkit",
                      "management",
                      "projection",
                      "s3",
                      "app")
                  .map(module -> "io.troupe." + module)
                  .toList());

  private TroupeClasses() {}

  /** Returns the types that applications may use. */
  public static List<Class<?>> api() {
    return ALL.stream()
        .filter(Api::includes)
        .filter(type -> !type.getPackageName().matches("io\\.troupe\\.(app|\\w+\\.spi)(\\..*)?"))
        .<Class<?>>map(JavaClass::reflect)
        .toList();
  }

  /** Returns the classes whose files, as URIs, pass a test. */
  public static JavaClasses inFiles(Predicate<String> files) {
    return ALL.that(
        DescribedPredicate.describe(
            "are chosen by their files",
            (JavaClass type) -> files.test(type.getSource().orElseThrow().getUri().toString())));
  }
}
