package io.troupe.sharding.internal.entity.views.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.View;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles releases of an application, and compares the digests of their functions. */
class FunctionDigestTest {
  private static final String SOURCE =
      """
      package shop;
      import io.troupe.sharding.*;
      import java.util.*;
      import java.util.function.*;

      public class Shop {
        /*before*/
        interface Price { long cents(); }
        record Fixed(long net) implements Price { public long cents() { return net + 11; } }
        sealed interface Status { String text(); }
        record Open() implements Status { public String text() { return "open"; } }
        enum Colour { RED(14), BLUE(0); final int shade; Colour(int shade) { this.shade = shade; } }
        record Item(int weight) implements Comparable<Item> {
          public int compareTo(Item other) { return weight - other.weight; }
        }
        record Cart(Price price, Status status, Colour colour, List<Item> items) {
          void putRows(View.Rows<Object> rows) { rows.put(ViewKey.of("own"), 12); }
          int unused() { return 13; }
        }
        record Settings(int limit, int port) {}


        static int rate(int depth) {
          final int offset = 15;
          int sum = 0;
          for (int at = 0; at < depth; at++) { sum += rate(depth - 1); }
          return sum + offset;
        }

        static final View.RowMaker<Cart, Object> ONE = (cart, rows) -> {
          IntSupplier inner = () -> 16;
          Object anonymous = new Object() { public String toString() { return "anonymous"; } };
          rows.put(ViewKey.of(cart.status().text(), cart.colour()), cart.price().cents());
          rows.put(ViewKey.of(rate(1), inner.getAsInt(), "" + anonymous), Collections.max(cart.items()));
          switch (cart.colour()) { case RED -> rows.put(ViewKey.of(1), 1); default -> {} }
        };
        static final View.RowMaker<Cart, Object> OTHER = (cart, rows) -> rows.put(ViewKey.of(17), 0);

        static View.RowMaker<Cart, Object> by(Function<Cart, Object> key, Settings settings) {
          return (cart, rows) -> rows.put(ViewKey.of(key.apply(cart)), settings.limit());
        }

        static final class Above implements View.RowMaker<Cart, Object> {
          private final int least;
          Above(int least) { this.least = least; }
          public void make(Cart cart, View.Rows<Object> rows) { rows.put(ViewKey.of(least), 18); }
        }

        public static Object lambda() { return ONE; }
        public static Object reference() { return (View.RowMaker<Cart, Object>) Cart::putRows; }
        public static Object captured() { return by(cart -> 19, new Settings(20, 8080)); }
        public static Object object() { return new Above(21); }
        public static Object ofNode() {
          String node = UUID.randomUUID().toString();
          Price price = () -> node.length();
          return (View.RowMaker<Cart, Object>) (cart, rows) -> System.out.println(node + price.cents());
        }
      }
      """;

  private static final List<String> FORMS = List.of("lambda", "reference", "captured", "object");

  @TempDir private static Path directory;
  private static @Nullable Path unchanged;

  @ParameterizedTest
  @CsvSource({
    "lambda, 16, 61",
    "lambda, 15, 51",
    "lambda, 14, 41",
    "lambda, 11, 10",
    "lambda, \"open\", \"opened\"",
    "lambda, \"anonymous\", \"unnamed\"",
    "lambda, BLUE, GREEN",
    "lambda, weight - other, weight + other",
    "lambda, return ONE, return OTHER",
    "reference, 12, 21",
    "captured, 19, 91",
    "captured, 20, 2",
    "object, 18, 81",
    "object, 21, 12"
  })
  void a_change_of_what_a_function_runs_changes_its_digest(String form, String old, String changed)
      throws Exception {
    assertThat(digestOf(form, compile(SOURCE.replace(old, changed), "-g")))
        .isNotEqualTo(digestOf(form, unchanged()));
  }

  /** Each function reads {@code it}, which a declaration of its class makes. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "static final List<Object> it = new ArrayList<>(); static { add(@); } static void add(int"
            + " n) { it.add(n); }",
        "static int it; static { load(); } static void load() { it = @; }",
        "static final int other, it; static { if (\"a\".length() > @) { other = 1; it = 1; } else {"
            + " other = 2; it = 7; } }",
        "static final Object it = List.of(@, call()); static native int unread(); static int call()"
            + " { return \"\".isEmpty() ? 0 : unread(); }",
        "static final Map<String, Integer> it = new HashMap<>(); static { it.put(\"rate\", @); }",
        "static final List<Object> it = new ArrayList<>(); static class Main { void start() {"
            + " it.add(@); } }",
        "static int it; static class Main { void start() { it = @; } }"
      })
  void a_change_of_the_code_that_fills_a_static_field_changes_the_digest(String members)
      throws Exception {
    assertThatOneAndFiveDiffer(
        members
            + """
            public static View.RowMaker<String, Object> made() {
              return (text, rows) -> rows.put(ViewKey.of(text), it);
            }
            """);
  }

  /** Another class than the function's makes the value, and passes it through a third class. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "@",
        "new Object() { int limit = @; }",
        "new Object() { IntSupplier limit = () -> @; }",
        "java.util.regex.Pattern.compile(\"@\")",
        "java.time.LocalDate.of(2020, @, 1)",
        "Optional.<IntSupplier>of(() -> @)",
        "get@()",
        "Comparator.<String, Integer>comparing(text -> text.indexOf(@))",
        "Function.<String>identity().andThen(text -> text + @)",
        "Predicate.<String>not(text -> text.length() > @)"
      })
  void a_change_of_the_code_that_makes_a_captured_value_changes_the_digest(String value)
      throws Exception {
    assertThatOneAndFiveDiffer(
        """
        static IntSupplier get1() { return () -> 1; }
        static IntSupplier get5() { return () -> 5; }
        public static Object made() { return Wiring.of(%s); }
        } class Wiring { static Object of(Object it) { return Functions.by(it); }
        } class Functions {
          static View.RowMaker<String, Object> by(Object it) {
            return (text, rows) -> rows.put(ViewKey.of(text), it);
          }
        """
            .formatted(value));
  }

  @Test
  void a_static_initializer_in_another_top_package_counts_with_all_that_it_calls()
      throws Exception {
    String rates =
        """
        package partner;
        public class Rates {
          public static int rate;
          static { load(); }
          static void load() { rate = 1; }
        }
        """;
    String source = SOURCE.replace("sum + offset", "partner.Rates.rate");

    assertThat(digestOf("lambda", compile(source, "-g", rates)))
        .isNotEqualTo(digestOf("lambda", compile(source, "-g", rates.replace("1", "5"))));
  }

  private void assertThatOneAndFiveDiffer(String members) throws Exception {
    String source = SOURCE.substring(0, SOURCE.indexOf("/*before*/")) + members + "}";

    assertThat(digestOf("made", compile(source.replace("@", "1"), "-g")))
        .isNotEqualTo(digestOf("made", compile(source.replace("@", "5"), "-g")));
  }

  @Test
  void nodes_of_one_release_have_one_digest_whatever_their_functions_capture() throws Exception {
    assertThat(digestOf("ofNode", unchanged())).isEqualTo(digestOf("ofNode", unchanged()));
  }

  @Test
  void another_layout_and_a_debug_flag_change_no_digest() throws Exception {
    Path again = compile(SOURCE.replace("\n", "\n\n"), "-g:none");

    for (String form : FORMS) {
      assertThat(digestOf(form, again)).as(form).isEqualTo(digestOf(form, unchanged()));
    }
  }

  @Test
  void unused_code_does_not_count_for_a_function_of_the_state_alone() throws Exception {
    String other =
        SOURCE
            .replace("13", "31")
            .replace("8080", "9090")
            .replace(
                "/*before*/",
                "Runnable first() { return () -> List.of(new Object() {}, 1e9, \"rate\"); }");
    Path again = compile(other, "-g:none");

    for (String form : List.of("lambda", "reference")) {
      assertThat(digestOf(form, again)).as(form).isEqualTo(digestOf(form, unchanged()));
    }
  }

  @Test
  void a_jar_gives_the_digest_of_a_directory() throws Exception {
    Path jar = directory.resolve("shop.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
        Stream<Path> files = Files.list(unchanged().resolve("shop"))) {
      for (Path file : files.toList()) {
        out.putNextEntry(new JarEntry("shop/" + file.getFileName()));
        Files.copy(file, out);
      }
    }

    for (String form : FORMS) {
      assertThat(digestOf(form, jar)).as(form).isEqualTo(digestOf(form, unchanged()));
    }
  }

  @Test
  void a_function_is_refused_if_a_class_that_it_calls_has_no_file() throws Exception {
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {unchanged().toUri().toURL()}, getClass().getClassLoader()) {
          @Override
          public @Nullable URL getResource(String name) {
            return name.equals("shop/Shop$Cart.class") ? null : super.getResource(name);
          }
        }) {
      assertThatThrownBy(() -> digestOf("lambda", loader))
          .isInstanceOf(UnreadableCodeException.class)
          .hasMessage("shop.Shop$Cart has no class file");
    }
  }

  @Test
  void a_function_is_refused_if_no_implementation_of_a_method_is_found() throws Exception {
    Path classes = compile(SOURCE.replace("implements Price", ""), "-g");

    assertThatThrownBy(() -> digestOf("lambda", classes))
        .hasMessageContaining("shop.Shop$Price.cents, and no implementation");
  }

  @Test
  void a_proxy_is_refused() {
    Object proxy =
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {View.RowMaker.class}, (_, _, _) -> null);

    assertThatThrownBy(() -> FunctionDigest.of(proxy, List.of()))
        .isInstanceOf(UnreadableCodeException.class);
  }

  private static synchronized Path unchanged() throws IOException {
    if (unchanged == null) {
      unchanged = compile(SOURCE, "-g");
    }
    return unchanged;
  }

  private static Path compile(String source, String debugFlag) throws IOException {
    return compile(source, debugFlag, "");
  }

  private static Path compile(String source, String debugFlag, String rates) throws IOException {
    Path classes = Files.createTempDirectory(directory, "release");
    List<String> arguments = new ArrayList<>(List.of("-proc:none", debugFlag));
    arguments.addAll(List.of("-cp", System.getProperty("java.class.path")));
    arguments.addAll(List.of("-d", classes.toString()));
    arguments.add(Files.writeString(classes.resolve("Shop.java"), source).toString());
    arguments.add(Files.writeString(classes.resolve("Rates.java"), rates).toString());
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
    return classes;
  }

  private long digestOf(String form, Path classes) throws Exception {
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
      return digestOf(form, loader);
    }
  }

  private static long digestOf(String form, ClassLoader loader) throws Exception {
    return FunctionDigest.of(loader.loadClass("shop.Shop").getMethod(form).invoke(null), List.of());
  }
}
