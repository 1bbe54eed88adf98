package io.troupe.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Forks a JVM for each run, with the same flags whatever is measured, and a data directory that is
 * empty before and gone after.
 *
 * @param jvmFlags of every child
 * @param scratch an existing directory for data, on the disk to be measured
 * @param recordings where each child leaves a flight recording, if anywhere
 */
record ForkedJvm(List<String> jvmFlags, Path scratch, Optional<Path> recordings) {

  static final String CLASS_PATH = System.getProperty("java.class.path");

  private static final int LOG_LINES_SHOWN = 20;
  private static final long MAX_END_SECONDS = 10;

  /**
   * HotSpot samples threads by SIGUSR2, which SOFAJRaft takes over to dump its state into the
   * working directory: a recording would hold nothing but that. A real-time signal is free.
   */
  private static final String SAMPLING_SIGNAL = "40";

  ForkedJvm {
    jvmFlags = List.copyOf(jvmFlags);
  }

  /** A run that lost writes, or did not come to an end. The first line says why. */
  static final class RunFailed extends Exception {
    private static final long serialVersionUID = 1L;

    RunFailed(String message) {
      super(message);
    }
  }

  /**
   * Runs a command of {@link Bench}, which finds its data directory in {@code --dir} and leaves its
   * result in {@code --result}.
   *
   * @param name for files and messages
   */
  MeasuredRun run(String name, List<String> arguments)
      throws RunFailed, IOException, InterruptedException {
    Path directory = Files.createDirectory(scratch.resolve(name));
    Path log = scratch.resolve(name + ".log");
    Path resultFile = scratch.resolve(name + ".properties");
    List<String> all = new ArrayList<>(arguments);
    all.addAll(List.of("--dir", directory.toString(), "--result", resultFile.toString()));
    Process child =
        java(name, List.of(), CLASS_PATH, Bench.class, all)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      int exit = child.waitFor();
      if (exit != 0) {
        throw failure(name, log, exit);
      }
      return MeasuredRun.load(resultFile);
    } finally {
      child.destroyForcibly();
      delete(directory);
    }
  }

  /**
   * Returns the command of a JVM.
   *
   * @param name of its recording
   * @param ownFlags which the flags of every child override
   */
  ProcessBuilder java(
      String name, List<String> ownFlags, String classPath, Class<?> main, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ownFlags);
    command.addAll(jvmFlags);
    recordings.ifPresent(
        into ->
            command.add(
                "-XX:StartFlightRecording=settings=profile,dumponexit=true,filename="
                    + into.resolve(name + ".jfr").toAbsolutePath()));
    command.add("-Djava.io.tmpdir=" + scratch);
    command.addAll(List.of("-cp", classPath, main.getName()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).directory(scratch.toFile());
    builder.environment().put("_JAVA_SR_SIGNUM", SAMPLING_SIGNAL);
    return builder;
  }

  /** Returns why a child ended, as its log tells. */
  static RunFailed failure(String name, Path log, int exit) throws IOException {
    return new RunFailed(
        name + " failed: " + reason(log, exit) + "\nThe end of its log:\n" + tail(log));
  }

  private static String reason(Path log, int exit) throws IOException {
    return Files.readAllLines(log).stream()
        .filter(line -> line.startsWith(CellRun.FAILED))
        .map(line -> line.substring(CellRun.FAILED.length()))
        .findFirst()
        .orElse("exit code " + exit);
  }

  private static String tail(Path log) throws IOException {
    List<String> lines =
        Files.readAllLines(log).stream().filter(line -> !line.startsWith("\tat ")).toList();
    int from = Math.max(0, lines.size() - LOG_LINES_SHOWN);
    return String.join("\n", lines.subList(from, lines.size()));
  }

  /** Creates a directory that is deleted at the end, and prints what machine and disk it is on. */
  static Path scratch(String name) throws IOException {
    Path scratch = Files.createTempDirectory("troupe-" + name + "-");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(scratch)));
    System.out.println("Machine: " + Machine.withDiskOf(scratch) + ".\n");
    return scratch;
  }

  /** Ends the children, and deletes their files. Runs on Ctrl-C, too. */
  static void cleanUp(Path scratch) {
    ProcessHandle.current().children().forEach(ForkedJvm::end);
    try {
      delete(scratch);
    } catch (IOException e) {
      System.err.println("could not delete " + scratch + ": " + e);
    }
  }

  /** Kills a child, and then ends the servers that it has started. */
  static void end(ProcessHandle child) {
    List<ProcessHandle> servers = child.descendants().toList();
    child.destroyForcibly();
    child.onExit().join();
    servers.forEach(ProcessHandle::destroy);
    for (ProcessHandle server : servers) {
      server.onExit().completeOnTimeout(server, MAX_END_SECONDS, TimeUnit.SECONDS).join();
      server.destroyForcibly();
    }
  }

  /** Deletes a directory and everything in it, if it is there. */
  static void delete(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    List<Path> deepestFirst;
    try (Stream<Path> paths = Files.walk(directory)) {
      deepestFirst = paths.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : deepestFirst) {
      Files.deleteIfExists(path);
    }
  }
}
