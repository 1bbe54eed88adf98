package io.troupe.compatibility.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.DatabaseOptions;
import io.troupe.persistence.database.FoundDatabase;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.Packing;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("soak")
class OtherJvmTest {
  /** What Pekko Persistence needs, and {@code java.xml} for Logback. */
  private static final String MODULES = "--limit-modules=java.logging,java.xml,jdk.unsupported";

  private static final String CLASS_PATH = System.getProperty("java.class.path");

  @TempDir private Path directory;

  @Test
  void a_service_starts_and_reloads_on_a_small_runtime_beside_other_libraries() throws Exception {
    Files.writeString(directory.resolve("reference.conf"), "library.dir = ${java.io.tmpdir}");

    assertThat(run(2, MODULES))
        .contains("the count is 1", "the count is 2")
        .doesNotContain("a thread is left", "Native LevelDB does not load");
  }

  /** A soft reference ends before the memory does, so the test lets each end at once. */
  @Test
  void the_class_loaders_of_earlier_starts_are_collected() throws Exception {
    assertThat(
            run(
                ClusteredService.class,
                2,
                "-D" + Reloader.COUNTS_LOADERS + "=true",
                "-XX:SoftRefLRUPolicyMSPerMB=0"))
        .contains("the count is 2", "earlier class loaders that stay: 0")
        .doesNotContain("a thread is left");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void data_that_is_written_under_one_locale_opens_under_another(boolean isNative)
      throws Exception {
    String turkishWithArabicDigits = "-Duser.language=tr -Duser.extensions=u-nu-arab";
    String engine = " -Dtroupe.persistence.leveldb.journal.native=" + isNative;

    run(1, (turkishWithArabicDigits + " -Dfile.encoding=US-ASCII" + engine).split(" "));

    assertThat(run(1, "-Duser.language=en", "-Dfile.encoding=UTF-8")).contains("the count is 2");
  }

  /** Nobody can write to a directory that is missing, while root can to a read-only one. */
  @ParameterizedTest
  @ValueSource(strings = {"relative", "missing"})
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
  @DisabledIfEnvironmentVariable(named = "TROUPE_LEVELDB", matches = "java")
  void native_leveldb_loads_without_a_usable_temporary_directory(String name) throws Exception {
    Files.createDirectory(directory.resolve("relative"));

    assertThat(run(1, "-Djava.io.tmpdir=" + name, "-Dtests.log=INFO"))
        .contains("the count is 1", "engine NATIVE")
        .doesNotContain("engine JAVA");
    try (Stream<Path> files = Files.walk(directory.resolve("data"))) {
      assertThat(files).noneMatch(file -> file.toString().contains("native-library"));
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
  void a_crash_leaves_no_copy_of_native_leveldb_or_lz4() throws Exception {
    Path temporary = Files.createDirectory(directory.resolve("temporary"));

    java(List.of("-Djava.io.tmpdir=" + temporary), "-cp", CLASS_PATH, Crash.class.getName());

    assertThat(temporary).isEmptyDirectory();
  }

  /** Opens a database, packs an event, and ends its JVM without shutdown hooks. */
  static final class Crash {
    private Crash() {}

    public static void main(String[] arguments) throws IOException {
      FoundDatabase.create(Path.of("db").toAbsolutePath(), DatabaseOptions.of(true, 1 << 20))
          .close();
      var _ = Packing.pack(List.of(PackedEvent.of("a", EventRecord.getDefaultInstance())));
      Runtime.getRuntime().halt(0);
    }
  }

  @Test
  void a_service_starts_with_the_store_on_the_module_path() throws Exception {
    Path classes =
        Path.of(
            ReplicatedSharding.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path jar = directory.resolve("store.jar");
    if (Files.isDirectory(classes)) {
      ToolProvider.findFirst("jar")
          .orElseThrow()
          .run(System.out, System.err, "c0f", jar.toString(), "-C", classes.toString(), ".");
    } else {
      Files.copy(classes, jar);
    }

    assertThat(
            java(
                List.of("--module-path=" + jar, "--add-modules=ALL-MODULE-PATH"),
                "-cp",
                classPathOfService(),
                CounterService.class.getName()))
        .contains("the count is 1");
  }

  private String run(int times, String... options) throws Exception {
    return run(CounterService.class, times, options);
  }

  private String run(Class<?> service, int times, String... options) throws Exception {
    return java(
        List.of(options),
        "-cp",
        CLASS_PATH,
        Reloader.class.getName(),
        classPathOfService(),
        "" + times,
        service.getName());
  }

  private String classPathOfService() {
    return Stream.of(CLASS_PATH.split(File.pathSeparator))
        .filter(entry -> !entry.matches(".*\\b(management|app|demo)(\\Wtarget|[-_]\\d).*"))
        .collect(Collectors.joining(File.pathSeparator, "", File.pathSeparator + directory));
  }

  private String java(List<String> options, String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(options);
    command.addAll(List.of(arguments));
    Path log = directory.resolve("output");
    Process jvm =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      boolean hasEnded = jvm.waitFor(4, TimeUnit.MINUTES);
      String output = new String(Files.readAllBytes(log), UTF_8);
      assertThat(hasEnded && jvm.exitValue() == 0).as(output).isTrue();
      return output;
    } finally {
      jvm.destroyForcibly();
    }
  }
}
