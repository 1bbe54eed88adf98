package io.troupe.traces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@link TracedNode} in a JVM of its own: a minimal runtime, under OpenTelemetry's agent. */
final class AgentProcess {
  /** What Pekko, Logback and the agent need. */
  private static final String MODULES =
      "java.instrument,java.logging,java.management,java.naming,java.xml,jdk.jfr,jdk.unsupported";

  private final Process process;
  private final PrintStream input;

  /** Makes the runtime in a new directory. */
  static void link(Path runtime) {
    String[] arguments = {"--add-modules", MODULES, "--output", runtime.toString()};
    assertEquals(
        0, ToolProvider.findFirst("jlink").orElseThrow().run(System.out, System.err, arguments));
  }

  /** Starts a node, with or without the jars of OpenTelemetry's API. Its agent sends nothing. */
  AgentProcess(Path runtime, boolean hasApi, String settings, Consumer<String> output)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(runtime.resolve("bin/java").toString()));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx512m"));
    command.add("-javaagent:" + System.getProperty("agent.jar"));
    for (String signal : List.of("traces", "metrics", "logs")) {
      command.add("-Dotel." + signal + ".exporter=none");
    }
    for (String cloud : List.of("aws", "azure", "gcp", "cloudfoundry")) {
      command.add("-Dotel.resource.providers." + cloud + ".enabled=false");
    }
    command.add("-Dlogback.configurationFile=logback-traces.xml");
    command.addAll(List.of("-cp", classPath(hasApi), TracedNode.class.getName(), settings));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("OTEL_"));
    this.process = builder.start();
    this.input = new PrintStream(process.getOutputStream(), true, UTF_8);
    new Thread(() -> process.inputReader(UTF_8).lines().forEach(output)).start();
  }

  private static String classPath(boolean hasApi) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> hasApi || !new File(entry).getName().startsWith("opentelemetry-"))
        .collect(Collectors.joining(File.pathSeparator));
  }

  void send(String line) {
    input.println(line);
  }

  void kill() {
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }
}
