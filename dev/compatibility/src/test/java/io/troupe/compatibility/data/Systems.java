package io.troupe.compatibility.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.persistence.DurableFile;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The ActorSystems of {@code node-1} to {@code node-3} in this JVM, on loopback. */
final class Systems implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Path directory;
  private final Config common;
  private final List<Integer> ports;
  private final Map<Integer, ActorSystem<Void>> running = new TreeMap<>();

  Systems(Path directory, Engine engine, String settings) {
    this(directory, 3, engine, settings);
  }

  Systems(Path directory, int size, Engine engine, String settings) {
    this.ports = FreePorts.take(size);
    this.directory = directory;
    this.common = config(engine, settings);
  }

  /** Returns a configuration whose journal is small enough to use LevelDB's tables. */
  static Config config(Engine engine, String settings) {
    return ConfigFactory.parseString(settings)
        .withFallback(
            ConfigFactory.parseString(
                """
                pekko.loglevel = INFO
                pekko.actor { provider = local, allow-java-serialization = on }
                pekko.actor.warn-about-java-serializer-usage = off
                pekko.coordinated-shutdown.exit-jvm = off
                pekko.management.http.port = 0
                troupe.gateway.seek-interval = 100ms
                troupe.persistence.leveldb.journal { native = %s, write-buffer-size = 64 KiB }
                """
                    .formatted(engine == Engine.NATIVE)))
        .withFallback(ConfigFactory.defaultReference());
  }

  /** Returns the settings of one node, counted from 1, whose cluster has these ports. */
  static Config place(Path directory, List<Integer> ports, int node) {
    String addresses =
        ports.stream()
            .map(port -> "\"pekko://stored@127.0.0.1:" + port + "\"")
            .collect(Collectors.joining(","));
    return ConfigFactory.parseString(
        """
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
        pekko.remote.artery.advanced.shutdown-flush-timeout = 100ms
        pekko.cluster.seed-nodes = [%s]
        troupe.gateway.contact-points = [%2$s]
        troupe.node-id = node-%d
        troupe.data-dir = "%s"
        """
            .formatted(ports.get(node - 1), addresses, node, directory.resolve("node-" + node)));
  }

  /** Returns the compatibility level that the data directory of a node is at. */
  static int levelOf(Path directory, int node) {
    try {
      byte[] identity = DurableFile.readAll(directory.resolve("node-" + node + "/identity"));
      String format = new String(identity, UTF_8).lines().findFirst().orElseThrow();
      return Integer.parseInt(format.substring("format=".length()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  ActorSystem<Void> start(int node) {
    Config config = place(directory, ports, node).withFallback(common);
    running.put(node, ActorSystem.create(Behaviors.empty(), "stored", config));
    return system(node);
  }

  ActorSystem<Void> system(int node) {
    return Optional.ofNullable(running.get(node)).orElseThrow();
  }

  void stop(int node) {
    stop(system(node));
    running.remove(node);
  }

  static void stop(ActorSystem<?> system) {
    system.terminate();
    get(system.getWhenTerminated());
  }

  /**
   * Ends the nodes without their coordinated shutdown. If all members leave a Pekko Cluster at
   * once, the last one may wait ten seconds for gossip that never comes.
   */
  @Override
  public void close() {
    for (ActorSystem<?> system : running.values()) {
      ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
      classic.stop(classic.guardian());
    }
    running.values().forEach(system -> get(system.getWhenTerminated()));
  }

  static <T> T get(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (Exception failed) {
      throw new AssertionError(failed);
    }
  }

  static void await(String what, BooleanSupplier condition) {
    Waiting.until(what, TIMEOUT, () -> Optional.of(true).filter(any -> condition.getAsBoolean()));
  }
}
