package io.troupe.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.bench.ForkedJvm.RunFailed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A JVM with all nodes of one contestant, which waits between its turns. */
final class ContestantJvm {
  /**
   * Lets the compiler use the rests of the warm-up: it works on two cores, and does not drop a
   * method from its queue because nobody has called it for 50 ms.
   */
  static final List<String> WARM_UP_FLAGS =
      List.of("-XX:CICompilerCount=3", "-XX:TieredCompileTaskTimeout=600000");

  private static final long MAX_STOP_SECONDS = 60;

  private final String name;
  private final Path directory;
  private final Path log;
  private final Process process;
  private final PrintStream requests;
  private final BufferedReader replies;

  /**
   * Starts the JVM; {@link #awaitReady} comes next.
   *
   * @param name for files and messages
   */
  ContestantJvm(ForkedJvm jvm, String name, Contestant contestant, Phase.Stage stage, int entities)
      throws RunFailed, IOException, InterruptedException {
    this.name = name;
    this.directory = Files.createDirectory(jvm.scratch().resolve(name));
    this.log = jvm.scratch().resolve(name + ".log");
    ProcessBuilder builder =
        jvm.java(
            name,
            stage == Phase.Stage.COLD ? List.of() : WARM_UP_FLAGS,
            contestant == Contestant.RELEASE ? Release.classPath() : ForkedJvm.CLASS_PATH,
            ContestantMain.class,
            List.of(contestant.name(), stage.name(), "" + entities, directory.toString()));
    this.process = builder.redirectError(log.toFile()).start();
    this.requests = new PrintStream(process.getOutputStream(), true, UTF_8);
    this.replies = process.inputReader(UTF_8);
  }

  long pid() {
    return process.pid();
  }

  /** Returns when the contestant has done what it was last asked for, or has started. */
  void awaitReady() throws RunFailed, IOException, InterruptedException {
    for (String line = replies.readLine(); line != null; line = replies.readLine()) {
      if (line.equals(ContestantMain.DONE)) {
        return;
      }
      System.err.println(line); // the JVM's own output, as that of -Xlog
    }
    throw ForkedJvm.failure(name, log, process.waitFor());
  }

  /**
   * Measures one turn.
   *
   * @param restSeconds the longest wait, before and after it, for the contestant to become idle
   */
  MeasuredRun turn(Load load, double seconds, double restSeconds)
      throws RunFailed, IOException, InterruptedException {
    return ask(load.name() + " " + seconds + " " + restSeconds);
  }

  /** Reads back all that was acknowledged. The result has its number, and the settings. */
  MeasuredRun readBack() throws RunFailed, IOException, InterruptedException {
    return ask(ContestantMain.READ_BACK);
  }

  private MeasuredRun ask(String request) throws RunFailed, IOException, InterruptedException {
    requests.println(request);
    awaitReady();
    return MeasuredRun.load(directory.resolve(ContestantMain.RESULT));
  }

  /** Lets the JVM end in order, so that a profiler writes its file, and deletes its data. */
  void stop() throws IOException {
    requests.close();
    process.onExit().completeOnTimeout(process, MAX_STOP_SECONDS, TimeUnit.SECONDS).join();
    ForkedJvm.end(process.toHandle());
    ForkedJvm.delete(directory);
  }
}
