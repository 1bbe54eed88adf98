package io.troupe.bench.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.Directories;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A JVM that measures what it is asked for, and waits in between. It has a data directory that is
 * empty before and gone after. A request is a line on its standard input, and the answer a line on
 * its standard output.
 */
public final class ForkedJvm implements AutoCloseable {
  public static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();
  public static final String CLASS_PATH = System.getProperty("java.class.path");

  private static final String DIRECTORY = "bench.directory";
  private static final String ANSWER = "answer ";

  /** Begins the line of the log that says why a run failed. */
  private static final String FAILED = "FAILED ";

  private static final int LOG_LINES_SHOWN = 20;
  private static final long MAX_STOP_SECONDS = 60;
  private static final long MAX_END_SECONDS = 10;

  /**
   * The options that all JVMs of a benchmark share.
   *
   * @param scratch an existing directory for data, on the disk to be measured
   * @param recordings where each JVM leaves a flight recording, if anywhere
   */
  public record Options(List<String> flags, Path scratch, Optional<Path> recordings) {}

  /** The program in the forked JVM. An exception ends the JVM, and fails the run. */
  public interface Program extends AutoCloseable {
    MeasuredRun answer(String request) throws IOException;

    @Override
    default void close() {}
  }

  /** Starts a {@link Program} on its data directory. */
  public interface Starter {
    Program start(Path directory) throws IOException;
  }

  private final String name;
  private final Path directory;
  private final Path log;
  private final Process process;
  private final PrintStream requests;
  private final BufferedReader answers;

  /**
   * Starts the JVM.
   *
   * @param name for files and messages
   * @param ownFlags which the flags of {@code options} override
   * @param main calls {@link #serve}
   */
  public ForkedJvm(
      Options options,
      String name,
      List<String> ownFlags,
      String classPath,
      Class<?> main,
      List<String> arguments)
      throws IOException {
    this.name = name;
    this.directory = Files.createDirectory(options.scratch().resolve(name));
    this.log = options.scratch().resolve(name + ".log");
    List<String> command = new ArrayList<>();
    command.add(JAVA);
    command.addAll(ownFlags);
    command.addAll(options.flags());
    if (options.recordings().isPresent()) {
      Path file = options.recordings().get().resolve(name + ".jfr").toAbsolutePath();
      command.add("-XX:StartFlightRecording=settings=profile,dumponexit=true,filename=" + file);
    }
    command.add("-Djava.io.tmpdir=" + options.scratch());
    command.add("-D" + DIRECTORY + "=" + directory);
    command.addAll(List.of("-cp", classPath, main.getName()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).directory(options.scratch().toFile());
    this.process = builder.redirectError(log.toFile()).start();
    this.requests = new PrintStream(process.getOutputStream(), true, UTF_8);
    this.answers = process.inputReader(UTF_8);
  }

  /** In the forked JVM, answers requests until they end. Returns whether all went well. */
  public static boolean serve(Starter starter) {
    PrintStream answers = System.out;
    System.setOut(System.err);
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    try (Program program = starter.start(Path.of(System.getProperty(DIRECTORY)))) {
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        answers.println(ANSWER + program.answer(line).toLine());
      }
      return true;
    } catch (IOException | RuntimeException | LinkageError failure) {
      failure.printStackTrace();
      StringBuilder why = new StringBuilder(FAILED + failure);
      for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
        why.append(", ").append(cause);
      }
      System.err.println(why);
      return false;
    }
  }

  public long pid() {
    return process.pid();
  }

  /** Sends one line to the program, and waits for its answer. */
  public MeasuredRun ask(String request) throws RunFailed, IOException {
    send(request);
    return awaitAnswer();
  }

  void send(String request) {
    requests.println(request);
  }

  MeasuredRun awaitAnswer() throws RunFailed, IOException {
    for (String line = answers.readLine(); line != null; line = answers.readLine()) {
      if (line.startsWith(ANSWER)) {
        return MeasuredRun.ofLine(line.substring(ANSWER.length()));
      }
      System.err.println(line); // the JVM's own output, as that of -Xlog
    }
    throw failure(process.onExit().join().exitValue());
  }

  /** Returns what the JVM has logged, without stack frames. */
  private List<String> log() throws IOException {
    return Files.readAllLines(log).stream().filter(line -> !line.startsWith("\tat ")).toList();
  }

  private RunFailed failure(int exitCode) throws IOException {
    List<String> lines = log();
    String reason =
        lines.stream()
            .filter(line -> line.startsWith(FAILED))
            .map(line -> line.substring(FAILED.length()))
            .findFirst()
            .orElse("exit code " + exitCode);
    List<String> last = lines.subList(Math.max(0, lines.size() - LOG_LINES_SHOWN), lines.size());
    return new RunFailed(
        name + " failed: " + reason + "\nThe end of its log:\n" + String.join("\n", last));
  }

  /** Lets the JVM end in order, so that a profiler writes its file, and deletes its data. */
  @Override
  public void close() throws IOException {
    requests.close();
    process.onExit().completeOnTimeout(process, MAX_STOP_SECONDS, TimeUnit.SECONDS).join();
    end(process.toHandle());
    Directories.deleteAll(directory);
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
}
