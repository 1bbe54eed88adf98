package io.troupe.sharding.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.testkit.multijvm.TrialFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A network namespace of Linux. It has no name and no file: it lasts as long as its processes, and
 * those end with their standard input, which this JVM holds. So a kill leaves nothing behind.
 */
final class Namespace implements AutoCloseable {
  private static final String READY = "ready";
  private static final String HOLD = "echo " + READY + "; exec cat";

  private final Process holder;
  private final List<Process> residents = new ArrayList<>();

  private Namespace(List<String> unshare) {
    holder = startAndAwait(joined(unshare, "sh", "-c", HOLD));
  }

  /** Creates a namespace that has no device of the machine, and so no route out. */
  static Namespace isolated() {
    return new Namespace(List.of("unshare", "--map-root-user", "--net"));
  }

  /** Creates a namespace into which this one can move devices. */
  Namespace child() {
    return new Namespace(command("unshare", "--net"));
  }

  /** Returns the id by which {@code ip} finds this namespace. */
  long pid() {
    return holder.pid();
  }

  /** Returns the command that runs a program in this namespace, without a further process. */
  List<String> command(String... words) {
    if (!holder.isAlive()) {
      throw new TrialFailure("the namespace has ended");
    }
    return joined(
        List.of("nsenter", "--target", "" + pid(), "--user", "--net", "--preserve-credentials"),
        words);
  }

  /** Runs lines of arguments of {@code ip}. */
  void ip(String lines) {
    run(command("ip", "-batch", "-"), lines);
  }

  /** Runs commands of nftables, all at the same instant. */
  void nft(String lines) {
    run(command("nft", "-f", "-"), lines);
  }

  /** Starts a program that prints "ready", and then runs until its standard input ends. */
  void host(String... words) {
    residents.add(startAndAwait(command(words)));
  }

  /** Runs a command to its end, and throws its output if it fails. */
  static void run(List<String> command, String input) {
    try {
      Process process = start(command);
      try (OutputStream in = process.getOutputStream()) {
        in.write(input.getBytes(UTF_8));
      }
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw new TrialFailure(String.join(" ", command) + ": " + output.strip());
      }
    } catch (IOException e) {
      throw new TrialFailure(String.join(" ", command) + ": " + e.getMessage(), e);
    }
  }

  private static Process startAndAwait(List<String> command) {
    try {
      Process process = start(command);
      String line = process.inputReader(UTF_8).readLine();
      if (!READY.equals(line)) {
        process.destroyForcibly();
        throw new TrialFailure(String.join(" ", command) + ": " + line);
      }
      return process;
    } catch (IOException e) {
      throw new TrialFailure(String.join(" ", command) + ": " + e.getMessage(), e);
    }
  }

  private static Process start(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    // Only root has ip and nft on the path.
    builder.environment().merge("PATH", "/usr/sbin:/sbin", (own, more) -> own + ":" + more);
    return builder.start();
  }

  private static List<String> joined(List<String> first, String... rest) {
    return Stream.concat(first.stream(), Stream.of(rest)).toList();
  }

  @Override
  public void close() {
    Stream.concat(residents.stream(), Stream.of(holder))
        .forEach(process -> process.destroyForcibly().onExit().join());
  }
}
