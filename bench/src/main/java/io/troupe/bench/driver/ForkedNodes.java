package io.troupe.bench.driver;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** A {@link ForkedJvm} for each node of a cluster. After a failure, they end with this JVM. */
public final class ForkedNodes implements AutoCloseable {
  /**
   * Settings with which a node starts on a busy machine, and ends without a leadership transfer.
   */
  public static final String SETTINGS =
      """
      pekko.remote.artery.bind.bind-timeout = 60s
      pekko.jvm-shutdown-hooks = off
      pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
      """;

  private final List<ForkedJvm> jvms = new ArrayList<>();

  /**
   * Starts the JVMs side by side.
   *
   * @param store its name decides the class path; see {@link Release#classPath}
   * @param ownFlags which the flags of {@code options} override
   * @param arguments of {@code main}, for the number of a node
   */
  public ForkedNodes(
      ForkedJvm.Options options,
      String store,
      List<String> ownFlags,
      Class<?> main,
      int count,
      IntFunction<List<String>> arguments)
      throws RunFailed, IOException {
    String classPath = Release.classPath(store);
    for (int node = 0; node < count; node++) {
      String name = Release.title(store) + "-node" + node;
      jvms.add(new ForkedJvm(options, name, ownFlags, classPath, main, arguments.apply(node)));
    }
  }

  public int size() {
    return jvms.size();
  }

  public Stream<ProcessHandle> processes() {
    return jvms.stream().flatMap(jvm -> ProcessHandle.of(jvm.pid()).stream());
  }

  /** Returns the CPU time that Linux has counted for the compiler threads that are alive. */
  public long compilerCpuNanos() {
    return jvms.stream()
        .flatMap(jvm -> Stream.ofNullable(new File("/proc/" + jvm.pid() + "/task").listFiles()))
        .flatMap(Stream::of)
        .mapToLong(thread -> compilerCpuNanos(thread.toPath()))
        .sum();
  }

  static long compilerCpuNanos(Path thread) {
    try {
      return Files.readString(thread.resolve("comm")).contains("CompilerThre")
          ? Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", -1)[0])
          : 0;
    } catch (IOException ended) {
      return 0;
    }
  }

  public MeasuredRun ask(int node, String request) throws RunFailed, IOException {
    return jvms.get(node).ask(request);
  }

  /** Has all nodes work on a request at the same time, and returns their answers in their order. */
  public List<MeasuredRun> askAll(String request) throws RunFailed, IOException {
    jvms.forEach(jvm -> jvm.send(request));
    List<MeasuredRun> answers = new ArrayList<>();
    for (ForkedJvm jvm : jvms) {
      answers.add(jvm.awaitAnswer());
    }
    return answers;
  }

  /** Sends SIGKILL to the JVM of the node with the highest number. */
  public void killLast() throws IOException {
    ProcessHandle.of(jvms.get(jvms.size() - 1).pid()).ifPresent(ForkedJvm::end);
    closeLast();
  }

  /** Ends the JVM of the node with the highest number. */
  private void closeLast() throws IOException {
    jvms.remove(jvms.size() - 1).close();
  }

  @Override
  public void close() throws IOException {
    while (!jvms.isEmpty()) {
      closeLast();
    }
  }
}
