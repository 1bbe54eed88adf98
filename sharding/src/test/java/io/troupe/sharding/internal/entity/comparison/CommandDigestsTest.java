package io.troupe.sharding.internal.entity.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.rows.CommandDigest;
import io.troupe.sharding.internal.proto.rows.Receipt;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands are compared across releases of the application, and of Troupe. */
class CommandDigestsTest {
  /**
   * Each line has a class, the receipt that 7ac2d377 has computed for its command of 30 cents, and
   * its class file. The classes are {@code record Deposit(long cents)}, and {@code class Order}
   * with a final list and a field {@code long cents}.
   */
  private static final Path RELEASED =
      Path.of("src/test/resources/golden/receipts-of-7ac2d377.txt");

  private static final Path LEVEL_5 = RELEASED.resolveSibling("digests-level-5.txt");

  private static final String CHECKED =
      """
      public record Deposit(long cents) {
        public Deposit {
          try {
            cents = switch ((int) cents) { case 1, 2, 3 -> 5; case 1000 -> 7; default -> cents; };
          } catch (ArithmeticException e) {
            throw new IllegalArgumentException("not " + cents + " cents");
          }
        }
        MEMBERS
      }
      """;
  private static final String ONE = "Runnable task() { return () -> System.out.println(1.5); }\n";
  private static final String TWO = "String currency() { return \"EUR\"; }\n";

  private final List<URLClassLoader> releases = new ArrayList<>();
  private final Map<String, Receipt> released = new HashMap<>();

  @TempDir private Path directory;

  @AfterEach
  void close() throws IOException {
    for (URLClassLoader release : releases) {
      release.close();
    }
  }

  private ClassLoader load(Path classes) throws IOException {
    releases.add(new URLClassLoader(new URL[] {classes.toUri().toURL()}));
    return releases.get(releases.size() - 1);
  }

  private ClassLoader compile(String debugging, String deposit) throws IOException {
    Path classes = Files.createTempDirectory(directory, "release");
    Path first = Files.writeString(classes.resolve("Deposit.java"), "package shop;\n" + deposit);
    Path second =
        Files.writeString(
            classes.resolve("Withdraw.java"),
            "package shop; public record Withdraw(long cents) {}");
    String[] arguments = {
      debugging, "-proc:none", "-cp", "" + classes, "-d", "" + classes, "" + first, "" + second
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    return load(classes);
  }

  private ClassLoader releasedClasses() throws IOException {
    Files.createDirectories(directory.resolve("shop"));
    for (String line : Files.readAllLines(RELEASED)) {
      String[] words = line.split(" ", 3);
      released.put(words[0], Receipt.parseFrom(HexFormat.of().parseHex(words[1])));
      Files.write(
          directory.resolve(words[0].replace('.', '/') + ".class"),
          Base64.getDecoder().decode(words[2]));
    }
    return load(directory);
  }

  private static Object command(ClassLoader release, String name, long cents) throws Exception {
    return release.loadClass(name).getConstructor(long.class).newInstance(cents);
  }

  private static CommandDigest digestOf(Object command) {
    return CommandDigests.ofFields(command, new FirstValues().ofKey("key"));
  }

  private static boolean isRefused(CommandDigest first, Object later) {
    return CommandDigests.differ(
        first,
        digestOf(later),
        later,
        new FirstValues().ofKey("key"),
        later.getClass().getClassLoader());
  }

  @Test
  @Tag("ci")
  void another_command_is_refused_unless_the_fields_or_the_code_of_the_first_have_changed()
      throws Exception {
    ClassLoader before = compile("-g", CHECKED.replace("MEMBERS", ONE + TWO));
    ClassLoader reworded =
        compile("-g:none", "// Pays in.\n@Deprecated\n" + CHECKED.replace("MEMBERS", TWO + ONE));
    ClassLoader changed =
        compile("-g", CHECKED.replace("MEMBERS", ONE + TWO).replace("1000 -> 7", "30 -> 7"));
    CommandDigest first = digestOf(command(before, "shop.Deposit", 30));

    assertThat(isRefused(first, command(reworded, "shop.Withdraw", 500))).isTrue();
    assertThat(isRefused(first, command(reworded, "shop.Deposit", 60))).isTrue();
    assertThat(isRefused(first, command(reworded, "shop.Deposit", 30))).isFalse();
    assertThat(isRefused(first, command(changed, "shop.Deposit", 30))).isFalse();
  }

  @Test
  void stored_receipts_of_level_4_keep_their_replies_and_their_refusals() throws Exception {
    ClassLoader release = releasedClasses();

    for (String name : released.keySet()) {
      assertThat(isRefused(released.get(name).getDigest(), command(release, name, 30)))
          .as("a repeat of %s", name)
          .isFalse();
    }
    CommandDigest deposit = released.get("shop.Deposit").getDigest();
    assertThat(isRefused(deposit, command(release, "shop.Deposit", 60))).isTrue();
    assertThat(isRefused(deposit, command(release, "shop.Order", 30))).isTrue();
  }

  @Test
  void a_command_has_the_fingerprint_of_its_stored_receipt() throws Exception {
    ClassLoader release = releasedClasses();

    for (String name : released.keySet()) {
      Object command = command(release, name, 30);
      assertThat(Fingerprints.fingerprintOf(command))
          .isEqualTo(released.get(name).getFingerprint());
    }
  }

  /** {@code -Dtests.golden.write=true} writes the file if it is missing. */
  @Test
  void the_digests_of_level_5_never_change() throws Exception {
    ClassLoader release = releasedClasses();
    List<Object> commands =
        List.of(
            command(release, "shop.Deposit", 30),
            command(release, "shop.Order", 30),
            Map.of("a", List.of(1L, Optional.of(new byte[] {2}), scala.Option.apply(true))));
    List<String> lines =
        commands.stream().map(it -> HexFormat.of().formatHex(digestOf(it).toByteArray())).toList();
    if (Boolean.getBoolean("tests.golden.write") && Files.notExists(LEVEL_5)) {
      Files.write(LEVEL_5, lines);
    }

    assertThat(lines).isEqualTo(Files.readAllLines(LEVEL_5));
  }
}
