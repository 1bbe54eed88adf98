package io.troupe.compatibility.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.troupe.compatibility.api.TroupeClasses;
import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The libraries assume nothing of their host that Pekko does not, and nothing unchecked of Pekko.
 */
@Tag("ci")
class HostRulesTest {
  private static final List<String> LIBRARIES =
      List.of(
          "protocols",
          "persistence",
          "actors",
          "sharding",
          "integrations/management",
          "integrations/projection",
          "integrations/s3");
  private static final JavaClasses TROUPE =
      TroupeClasses.inFiles(file ->
          !file.matches(".*(/test-classes/|/proto/|-tests\\.jar).*")
              && LIBRARIES.stream()
                  .anyMatch(it -> file.contains("/io/troupe/" + Path.of(it).getFileName() + "/")));

  private static final String REFLECTION =
      "java.lang.(Class.get(Declared)?(Field|Method|Constructor)s?\\(|StackWalker\\.|invoke.MethodHandles\\$Lookup).*";

  @Test
  void modules_beyond_java_base_are_used_only_by_features_that_bring_them() {
    Map<String, String> modules = new HashMap<>();
    ModuleLayer.boot()
        .modules()
        .forEach(it -> it.getPackages().forEach(name -> modules.put(name, it.getName())));
    Set<String> uses = new TreeSet<>();
    for (JavaClass user : TROUPE) {
      user.getDirectDependenciesFromSelf().stream()
          .map(use -> modules.getOrDefault(use.getTargetClass().getPackageName(), "java.base"))
          .filter(module -> !module.equals("java.base"))
          .forEach(module -> uses.add(fileOf(user) + " " + module));
    }

    assertThat(uses)
        .containsExactly(
            "Clients java.xml",
            "CommitEvent jdk.jfr",
            "CommonNames java.naming",
            "Database java.sql",
            "DebuggedClock java.management",
            "JdbcTables java.sql",
            "Machine java.management",
            "R2dbcTables java.sql",
            "Transaction java.sql");
  }

  @Test
  void nothing_needs_a_provider_from_another_module() {
    assertThat(callersOf("java.util.random.(RandomGeneratorFactory|.*\\.(of|getDefault)\\().*"))
        .isEmpty();
    assertThat(callersOf("java.nio.(charset.Charset.forName|file.FileSystems.newFileSystem).*"))
        .isEmpty();
  }

  @Test
  void logging_needs_no_more_than_slf4j_1_7() {
    String oldApi =
        "LoggerFactory.getLogger|Logger.(trace|debug|info|warn|error|is\\w+Enabled)|MDC.(put|get|remove|getCopyOfContextMap|setContextMap)|event.Level.[A-Z]+";

    assertThat(callersOf("org.slf4j.(?!(" + oldApi + ")\\b).*")).isEmpty();
  }

  @Test
  void only_the_application_s_own_settings_depend_on_the_class_loader_of_a_thread() {
    assertThat(
            callersOf(
                ".*(ConfigFactory.(load|default\\w+|parseResources\\w*)|ServiceLoader.load)\\((?!.*ClassLoader).*"))
        .containsExactly("SettingSources");
    assertThat(callersOf("java.lang.ClassLoader.getSystem.*")).isEmpty();
  }

  @Test
  void temporary_files_have_a_directory_that_can_be_set() {
    assertThat(callersOf("java.*Files?.createTemp\\w+\\(java.lang.String.*")).isEmpty();
  }

  /** Error Prone finds the uses of the default charset. */
  @Test
  void no_case_or_date_depends_on_the_default_locale() {
    assertThat(
            callersOf(
                "java.lang.String.to(Lower|Upper)Case\\(\\)|java.text.\\w*Format.*|.*DateTimeFormatter.ofPattern\\(java.lang.String\\)"))
        .isEmpty();
  }

  /** In a sentence, a number may have the reader's digits. */
  @Test
  void numbers_in_names_addresses_and_settings_have_ascii_digits() throws IOException {
    Pattern forMachines = Pattern.compile("%0\\d+d|[=:/_|\\[-]\\\\?\"?%d|= %d( }|;|$)|\"%d\"");
    List<String> faults = new ArrayList<>();
    for (String module :
        Stream.concat(LIBRARIES.stream(), Stream.of("integrations/cli", "testkit", "app"))
            .toList()) {
      try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Files.readAllLines(file).stream()
              .filter(line -> line.contains("%") && !line.contains("Locale.ROOT"))
              .filter(forMachines.asPredicate())
              .forEach(line -> faults.add(file.getFileName() + ": " + line.strip()));
        }
      }
    }

    assertThat(faults).as("write %s for a number, or give Locale.ROOT", "%s").isEmpty();
  }

  @Test
  void each_class_that_uses_the_internals_of_pekko_is_in_a_contract() throws Exception {
    List<String> listed = new ArrayList<>();
    for (PekkoFeature feature : features()) {
      feature.requireLinks();
      listed.addAll(feature.classes());
    }

    assertThat(
            inPackagesForPekko()
                .filter(JavaClass::isTopLevelClass)
                .map(JavaClass::getName)
                .filter(name ->
                    !name.matches(".*(Contract|package-info|ClassFile|PekkoFeature|PekkoVersion)"))
                .filter(name -> !listed.contains(name)))
        .as("add these to a feature of their package's contract")
        .isEmpty();
  }

  @Test
  void all_reflection_on_pekko_has_a_trial_that_a_contract_calls() {
    Set<String> untried = callersOf(REFLECTION + "|.*\\.CapturedValues\\.of.*");
    inPackagesForPekko()
        .filter(it -> fileOf(it).endsWith("Contract"))
        .flatMap(it -> it.getMethodCallsFromSelf().stream())
        .filter(call -> call.getName().equals("check"))
        .forEach(call -> untried.remove(fileOf(call.getTargetOwner())));

    assertThat(untried)
        .as("give these a method check, and call it in their package's contract")
        .isSubsetOf(
            // The trials of other classes run these.
            "CapturedValues",
            "ClassFile",
            "CommandEffect",
            "JavaReplies",
            "WrappedHandlers",
            // These refuse their feature when it starts, with the very objects that it uses.
            "Feeds",
            "JdbcTables",
            "R2dbcTables",
            "SerializationCheck",
            // These look at classes of the application, of its agent or of Troupe.
            "Classes",
            "CommandDigests",
            "CommandFields",
            "ComparedFields",
            "FunctionDigest",
            "HiddenFields",
            "JacksonJson",
            "LinkedJackson",
            "NodeExtension",
            "NodeModules",
            "OpenTelemetryAgent",
            "PayloadView",
            "PekkoAsks",
            "ProtobufJson",
            "Requester",
            "StateComparison",
            "StateText",
            "TextFields",
            "Tls");
  }

  private static Stream<JavaClass> inPackagesForPekko() {
    return TROUPE.stream()
        .filter(it -> it.getPackageName().matches(".*\\.internal(\\.base)?\\.pekko"));
  }

  /** A contract has its features in static fields, or is an enum with one for each constant. */
  private static List<PekkoFeature> features() throws IllegalAccessException {
    List<PekkoFeature> features = new ArrayList<>();
    for (JavaClass contract :
        inPackagesForPekko().filter(it -> it.getName().endsWith("Contract")).toList()) {
      for (Field field : contract.reflect().getDeclaredFields()) {
        if (field.getType() == PekkoFeature.class && field.trySetAccessible()) {
          for (Object owner :
              contract.isEnum() ? contract.reflect().getEnumConstants() : new Object[1]) {
            features.add((PekkoFeature) field.get(owner));
          }
        }
      }
    }
    return features;
  }

  /** Returns the files that use a member whose name, with its class and parameters, matches. */
  private static Set<String> callersOf(String member) {
    Pattern pattern = Pattern.compile(member);
    Set<String> files = new TreeSet<>();
    for (JavaClass user : TROUPE) {
      if (user.getAccessesFromSelf().stream()
          .map(it -> it.getTarget().getFullName())
          .filter(it -> !it.startsWith(user.getName()))
          .anyMatch(pattern.asMatchPredicate())) {
        files.add(fileOf(user));
      }
    }
    return files;
  }

  private static String fileOf(JavaClass type) {
    return type.getName().replaceAll(".*\\.|\\$.*", "");
  }
}
