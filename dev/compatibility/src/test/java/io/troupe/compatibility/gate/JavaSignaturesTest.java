package io.troupe.compatibility.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Compiles two versions of a type, and looks at what the comparison reports. */
class JavaSignaturesTest {
  /** A change of the type {@code T}, and the beginning of what is reported; empty for nothing. */
  private record Change(String before, String after, String reported) {}

  private static final List<Change> CHANGES =
      List.of(
          new Change("interface T { void a(); }", "interface T {}", "lost method a()"),
          new Change("interface T {}", "interface T { void a(); }", "gained abstract a()"),
          new Change("interface T {}", "interface T extends Runnable {}", "gained abstract run()"),
          new Change(
              "interface T { default void a() {} }",
              "interface T { void a(); }",
              "gained abstract a()"),
          new Change(
              "interface T { List<Long> a(); }",
              "interface T { List<Byte> a(); }",
              "lost method a()"),
          new Change(
              "interface T { void a(); }",
              "interface T { void a() throws Exception; }",
              "lost method a()"),
          new Change(
              "interface T { void a(int... b); }",
              "interface T { void a(int[] b); }",
              "lost method a(int...)"),
          new Change(
              "interface T { Long get(); }",
              "interface T extends Supplier<Long> {}",
              "lost method get()"),
          new Change(
              "interface T {}",
              "sealed interface T {} record U() implements T {}",
              "lost can be extended"),
          new Change(
              "interface T extends Runnable {}", "interface T { void run(); }", "lost is Runnable"),
          new Change("class T {}", "final class T {}", "lost can be extended"),
          new Change("class T {}", "abstract class T {}", "lost new()"),
          new Change(
              "class T { public void a() {} }",
              "class T { public final void a() {} }",
              "lost method a()"),
          new Change(
              "class T { public void a() {} }",
              "class T { public static void a() {} }",
              "lost method a()"),
          new Change(
              "class T { protected void a() {} }", "class T { void a() {} }", "lost protected a()"),
          new Change("class T { public int a; }", "class T { public long a; }", "lost field a"),
          new Change("record T(int a) {}", "record T(int a, int b) {}", "lost new(int)"),
          new Change("enum T { A }", "enum T { A, B }", "gained constant B"),
          new Change("interface T {}", "interface T { default void a() {} }", ""),
          new Change("interface T { void a(); }", "interface T { default void a() {} }", ""),
          new Change(
              "interface T { void a(); }",
              "interface T extends U {} interface U { void a(); }",
              ""),
          new Change(
              "record T(int a) {}",
              "record T(int a, int b) { public T(int a) { this(a, 0); } }",
              "has the components (int a, int b), and was released with (int a)"),
          new Change(
              "record T(int a, int b) {}",
              "record T(int b, int a) {}",
              "has the components (int b, int a)"),
          new Change("record T(int a) {}", "record T(int a) { public int b() { return 0; } }", ""),
          new Change("class T { void a() {} }", "class T {}", ""));

  @TestFactory
  Stream<DynamicTest> a_change_is_reported_if_it_breaks_a_program(@TempDir Path directory)
      throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of("-proc:none", "-cp", directory.toString(), "-d", directory.toString()));
    for (int i = 0; i < CHANGES.size(); i++) {
      arguments.add(write(directory, "before" + i, CHANGES.get(i).before()));
      arguments.add(write(directory, "after" + i, CHANGES.get(i).after()));
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
    return CHANGES.stream()
        .map(change -> DynamicTest.dynamicTest(change.toString(), () -> check(directory, change)));
  }

  private static void check(Path directory, Change change) throws Exception {
    int i = CHANGES.indexOf(change);
    try (URLClassLoader loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      Class<?> before = loader.loadClass("io.troupe.before" + i + ".T");
      Class<?> after = loader.loadClass("io.troupe.after" + i + ".T");
      List<String> breaks =
          JavaSignatures.breaks("T", JavaSignatures.toRecord(before), JavaSignatures.of(after));
      if (before.isRecord()) {
        Listing released = new Listing(Map.of("T", Set.of(RecordComponents.describe(before))));
        breaks.addAll(RecordComponents.breaks(released, name -> Optional.of(after)));
      }
      if (change.reported().isEmpty()) {
        assertThat(breaks).isEmpty();
      } else {
        assertThat(breaks).anyMatch(line -> line.startsWith("T " + change.reported()));
      }
    }
  }

  private static String write(Path directory, String version, String type) throws IOException {
    Path file = Files.createDirectories(directory.resolve(version)).resolve("T.java");
    String imports = "import java.util.*; import java.util.function.*;";
    return Files.writeString(
            file, "package io.troupe." + version + "; " + imports + " public " + type)
        .toString();
  }
}
