package io.troupe.compatibility.data;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A node with a {@link Workload}, and with a client for each notebook that writes to it through
 * this node. At SIGTERM the clients wait for their last answers, as behind a load balancer, and the
 * node leaves.
 */
final class LoadedNode {
  /** Each outcome is a line of the node's file: this word or the next, the notebook, the line. */
  static final String ACKNOWLEDGED = "acknowledged";

  static final String FAILED = "failed";

  /** The system property with the milliseconds for which a client pauses after each request. */
  static final String PAUSE_PROPERTY = "tests.pause-millis";

  private static final Duration PAUSE = Duration.ofMillis(Long.getLong(PAUSE_PROPERTY, 0));
  private static final String FRONT_END = "pekko.remote.artery.canonical.port = 0";

  private static final String SETTINGS =
      """
      pekko.jvm-shutdown-hooks = off
      pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
      # A first seed node that hears no other in this time forms a cluster of its own.
      pekko.cluster.seed-node-timeout = 30s
      pekko.cluster.failure-detector.acceptable-heartbeat-pause = 20s
      troupe.sharding.raft { snapshot-after-bytes = 8 KiB, retained-bytes = 4 KiB }
      # A cold JVM on two busy cores may stand still for a second, which is no fault of an upgrade.
      troupe.gateway { lease = 2s, seek-interval = 500ms }
      """;

  private final ActorSystem<?> system;
  private final BiConsumer<String, String> writer;
  private final Path outcomes;
  private volatile boolean isStopping;

  private LoadedNode(ActorSystem<?> system, BiConsumer<String, String> writer, Path outcomes) {
    this.system = system;
    this.writer = writer;
    this.outcomes = outcomes;
  }

  static Path outcomesOf(Path directory, int node) {
    return directory.resolve("node-" + node + ".outcomes");
  }

  /**
   * Takes the directory, the node's number, its engine, its workload, and the ports of all nodes. A
   * higher number is a front end.
   */
  public static void main(String[] arguments) {
    Path directory = Path.of(arguments[0]);
    int number = Integer.parseInt(arguments[1]);
    Engine engine = Engine.valueOf(arguments[2]);
    Workload workload = Workload.valueOf(arguments[3]);
    List<Integer> ports = Stream.of(arguments).skip(4).map(Integer::valueOf).toList();
    Config config =
        (number <= ports.size()
                ? Systems.place(directory, ports, number)
                : ConfigFactory.parseString(FRONT_END)
                    .withFallback(Systems.place(directory, ports, 1).withoutPath("troupe")))
            .withFallback(Systems.config(engine, workload.settings(engine) + SETTINGS));
    try {
      ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "stored", config);
      new LoadedNode(system, workload.start(system), outcomesOf(directory, number)).startClients();
    } catch (RuntimeException refused) {
      refused.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  private void startClients() {
    List<CompletableFuture<Void>> clients =
        Notebooks.NAMES.stream()
            .map(name ->
                CompletableFuture.runAsync(() -> write(name), run -> new Thread(run).start()))
            .toList();
    Runnable stop =
        () -> {
          isStopping = true;
          clients.forEach(CompletableFuture::join);
          Systems.stop(system);
        };
    Runtime.getRuntime().addShutdownHook(new Thread(stop));
  }

  private void write(String notebook) {
    for (int number = 1; !isStopping; number++) {
      String line = ProcessHandle.current().pid() + "-" + number;
      try {
        writer.accept(notebook, line);
        note(ACKNOWLEDGED + " " + notebook + " " + line);
      } catch (CompletionException | AssertionError failed) {
        note(
            String.join(
                " ",
                FAILED,
                notebook,
                line,
                "at " + LocalTime.now(ZoneId.systemDefault()),
                Objects.requireNonNullElse(failed.getCause(), failed).getClass().getName()));
      }
      Waiting.pause(PAUSE.toNanos());
    }
  }

  private synchronized void note(String outcome) {
    try {
      Files.write(outcomes, List.of(outcome), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
