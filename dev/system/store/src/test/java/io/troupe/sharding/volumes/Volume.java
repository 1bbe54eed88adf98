package io.troupe.sharding.volumes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A small file system in memory. Only a JVM with a mount namespace of its own can have one, and it
 * ends with that JVM. The nodes get a subdirectory, beside the file of a neighbour.
 */
record Volume(Path root) {
  private static final List<String> UNSHARE = List.of("unshare", "--map-root-user", "--mount");

  /** A scenario that runs in such a JVM. */
  interface Scenario {
    void run() throws Exception;
  }

  /** Runs a main class in such a JVM, and returns its output. Skips the test without the rights. */
  static String inOwnJvm(Class<?> main, Path directory, String... arguments) throws Exception {
    Optional<String> refusal = failureOf(UNSHARE, "mount", "-t", "tmpfs", "none", "" + directory);
    assumeTrue(refusal.isEmpty(), () -> "needs Linux, and mounts in a user namespace: " + refusal);
    List<String> command = new ArrayList<>(UNSHARE);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-ea", "-Xmx1g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.add(directory.toString());
    command.addAll(List.of(arguments));
    Path output = directory.resolve("output");
    Process jvm =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      boolean hasEnded = jvm.waitFor(10, TimeUnit.MINUTES);
      String text = new String(Files.readAllBytes(output), UTF_8);
      assertThat(hasEnded && jvm.exitValue() == 0)
          .withFailMessage(
              "%s, see %s:%n%s", jvm, directory, text.substring(Math.max(0, text.length() - 6000)))
          .isTrue();
      return text;
    } finally {
      jvm.destroyForcibly().waitFor();
    }
  }

  /** Runs the scenario of a main class, and ends its JVM whatever the nodes do. */
  @SuppressWarnings({"SystemExitOutsideMain", "CatchAndPrintStackTrace"}) // the test shows it
  static void runAndEnd(Scenario scenario) {
    try {
      scenario.run();
      Runtime.getRuntime().halt(0);
    } catch (Throwable failed) {
      failed.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  /** Mounts a volume beside a node's data directory, which becomes a link into the volume. */
  static Volume mountFor(Path data, int mib) throws IOException, InterruptedException {
    Path root = Files.createDirectory(data.resolveSibling(data.getFileName() + "-volume"));
    assertThat(failureOf(List.of("mount"), "-t", "tmpfs", "-osize=" + mib + "m", "none", "" + root))
        .isEmpty();
    Files.createSymbolicLink(data, Files.createDirectory(root.resolve("data")));
    return new Volume(root);
  }

  private static Optional<String> failureOf(List<String> first, String... rest)
      throws InterruptedException {
    List<String> command = new ArrayList<>(first);
    command.addAll(List.of(rest));
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      return process.waitFor() == 0 ? Optional.empty() : Optional.of(output);
    } catch (IOException missing) {
      return Optional.of(missing.toString());
    }
  }

  long freeMib() {
    return root.toFile().getUsableSpace() >> 20;
  }

  long usedMib() {
    return (root.toFile().getTotalSpace() >> 20) - freeMib();
  }

  /** Has the neighbour take all but so much; with 0, up to the last byte. */
  void leave(int mib) {
    byte[] piece = new byte[256 << 10];
    try (OutputStream neighbour =
        Files.newOutputStream(neighbour(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      while (mib == 0 || freeMib() > mib) {
        neighbour.write(piece);
      }
    } catch (IOException full) {
      if (mib > 0) {
        throw new UncheckedIOException(full);
      }
    }
  }

  /** Has the neighbour give back what is lacking to so much room. */
  void giveBackUpTo(int mib) throws IOException {
    try (FileChannel neighbour = FileChannel.open(neighbour(), StandardOpenOption.WRITE)) {
      neighbour.truncate(neighbour.size() - (Math.max(0, mib - freeMib()) << 20));
    }
  }

  void removeNeighbour() throws IOException {
    Files.deleteIfExists(neighbour());
  }

  private Path neighbour() {
    return root.resolve("neighbour");
  }
}
