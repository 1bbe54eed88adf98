package io.troupe.sharding.internal.entity.views.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        enum Colour { RED, BLUE }
        record Item(int weight) implements Comparable<Item> {
          public int compareTo(Item other) { return weight - other.weight; }
        }
        record Cart(Price price, Status status, Colour colour, List<Item> items) {
          void putRows(View.Rows<Object> rows) { rows.put(ViewKey.of("own"), 12); }
          int unused() { return 13; }
        }
        record Settings(int limit, int port) {}

        static final List<String> UNUSED = List.of("unused");
        static final Map<String, Integer> RATES = new HashMap<>();
        static { RATES.put("rate", 14); }
        static final int SIZE = "".length();

        static int rate(int depth) {
          final int offset = 15;
          int sum = 0;
          for (int at = 0; at < depth; at++) { sum += rate(depth - 1); }
          return sum + offset + RATES.get("rate");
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

  @Test
  void another_layout_a_debug_flag_and_unused_code_change_no_digest() throws Exception {
    String moved =
        SOURCE
            .replace("\n", "\n\n")
            .replace("13", "31")
            .replace("17", "71")
            .replace("8080", "9090")
            .replace("\"unused\"", "\"other\"")
            .replace(
                "/*before*/",
                "static final Runnable FIRST = () -> List.of(new Object() {}, 1e9, \"rate\");");
    Path again = compile(moved, "-g:none");

    for (String form : FORMS) {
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

    assertThat(digestOf("lambda", jar)).isEqualTo(digestOf("lambda", unchanged()));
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
  void a_proxy_and_a_function_that_a_library_has_composed_are_refused() {
    Object proxy =
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {View.RowMaker.class}, (_, _, _) -> null);
    Function<String, String> composed = Function.<String>identity().andThen(String::trim);
    View.RowMaker<String, String> holder =
        (text, rows) -> rows.put(ViewKey.of(), composed.apply(text));

    for (Object function : List.of(proxy, holder)) {
      assertThatThrownBy(() -> FunctionDigest.of(function, List.of()))
          .isInstanceOf(UnreadableCodeException.class);
    }
  }

  private static synchronized Path unchanged() throws IOException {
    if (unchanged == null) {
      unchanged = compile(SOURCE, "-g");
    }
    return unchanged;
  }

  private static Path compile(String source, String debugFlag) throws IOException {
    Path classes = Files.createTempDirectory(directory, "release");
    List<String> arguments = new ArrayList<>(List.of("-proc:none", debugFlag));
    arguments.addAll(List.of("-cp", System.getProperty("java.class.path")));
    arguments.addAll(List.of("-d", classes.toString()));
    arguments.add(Files.writeString(classes.resolve("Shop.java"), source).toString());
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
