package io.troupe.sharding.history;

import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Breaks the system calls of one node on the files of its shards. RocksDB makes those calls in
 * native code, which the testkit's disk faults do not reach. Needs 64-bit Linux and {@code cc}.
 */
final class FileFaults {
  private static final Path SOURCE = Path.of("src/test/c/file_faults.c");

  /** RocksDB writes nothing until the clients have filled its buffer. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** The names are those in the library's source. */
  enum Fault {
    NO_SPACE,
    FAILING_SYNC,
    HANGING_SYNC,
    FAILING_READ
  }

  private final String node;
  private final Path control;
  private final Path library;

  /** Compiles the library. */
  FileFaults(Path directory, String node) throws IOException {
    this.node = node;
    this.control = Files.createDirectory(directory.toRealPath().resolve(node + "-file-faults"));
    this.library = control.resolve("file_faults.so");
    Process compiler =
        new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library.toString(), SOURCE.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (compiler.onExit().join().exitValue() != 0) {
      throw new IOException(SOURCE + " does not compile: " + output);
    }
  }

  String node() {
    return node;
  }

  /** Returns the variables that the node's process needs. */
  Map<String, String> environment() {
    return Map.of(
        "LD_PRELOAD", library.toString(),
        "FAULT_CONTROL", control.toString(),
        "FAULTY_DIRECTORY", control.resolveSibling(node).resolve("shards/db") + "/");
  }

  /** Begins a fault, waits until the engine has met it, runs an action, and ends the fault. */
  void during(Fault fault, Runnable action) {
    try {
      Path met = control.resolve("met");
      Files.deleteIfExists(met);
      Path sign = Files.createFile(control.resolve(fault.name()));
      Waiting.until(
          node + " meets " + fault, TIMEOUT, () -> Optional.of(met).filter(Files::exists));
      action.run();
      Files.delete(sign);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
