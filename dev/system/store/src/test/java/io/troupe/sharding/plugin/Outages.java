package io.troupe.sharding.plugin;

import static io.troupe.testkit.multijvm.Waiting.get;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Kills two nodes of a {@link Rig} and starts them again in turns, until the test ends. A
 * contract's own ActorSystem takes the place of node-1. There is a quorum while the contract's node
 * runs, however slow the machine is, and none while it is restarted in an outage.
 */
final class Outages implements AfterAllCallback {

  private static final List<String> VICTIMS = List.of("node-2", "node-3");
  private static final Duration BETWEEN_OUTAGES = Duration.ofSeconds(1);
  private static final Duration JVM_START_TIMEOUT = Duration.ofMinutes(2);

  private final String system;
  private final boolean hasProcesses;
  private @Nullable Rig cluster;
  private JvmGroup processes = JvmGroup.of(List.of());
  private CompletableFuture<Void> outages = CompletableFuture.completedFuture(null);
  private volatile boolean isOver;

  private Outages(String system, boolean hasProcesses) {
    this.system = system;
    this.hasProcesses = hasProcesses;
  }

  /** The other nodes run in the test's JVM, and close their files when they are killed. */
  static Outages inOneJvm(String systemName) {
    return new Outages(systemName, false);
  }

  /** The other nodes are processes, which are killed in the middle of whatever they write. */
  static Outages withProcesses(String systemName) {
    return new Outages(systemName, true);
  }

  /** Returns the configuration of node-1. The first call founds the cluster. */
  Config config(Path directory) {
    if (cluster == null) {
      cluster =
          Rig.of(3, directory).systemName(system).settings("pekko.actor.provider = remote").start();
      // A cluster is founded by all of its nodes. Then two of three are a quorum.
      cluster.kill("node-1");
      if (hasProcesses) {
        VICTIMS.forEach(cluster::kill);
        processes = JvmGroup.of(VICTIMS.stream().map(node -> spec(node, directory)).toList());
        processes.startAll();
        processes.members().forEach(this::awaitUp);
      }
      IntConsumer outage = hasProcesses ? this::restartProcess : this::restartSystem;
      outages = CompletableFuture.runAsync(() -> inTurns(outage), task -> new Thread(task).start());
    }
    return placeOf("node-1").withFallback(NodeSettings.alone(directory));
  }

  /** Returns the settings with which another ActorSystem takes the place of a node. */
  private Config placeOf(String node) {
    return Stream.of(
            "pekko.actor.provider",
            "pekko.remote",
            "pekko.cluster.seed-nodes",
            "troupe.node-id",
            "troupe.data-dir",
            "troupe.sharding.founding-nodes",
            "troupe.sharding.shards")
        .map(cluster.system(node).settings().config()::withOnlyPath)
        .reduce(ConfigFactory.empty(), Config::withFallback);
  }

  private void inTurns(IntConsumer outage) {
    for (int turn = 0; !isOver; turn++) {
      outage.accept(turn % VICTIMS.size());
    }
  }

  private void restartSystem(int victim) {
    cluster.kill(VICTIMS.get(victim));
    awaitLeaders(cluster.startUnready(VICTIMS.get(victim)));
    Waiting.pause(BETWEEN_OUTAGES.toNanos());
  }

  private static void awaitLeaders(ActorSystem<?> node) {
    get(StoreNode.get(node).shards().open()).all().forEach(shard -> get(shard.findLeader()));
  }

  private JvmSpec spec(String node, Path directory) {
    Path settings = directory.resolve(node + ".conf");
    try {
      Files.writeString(settings, placeOf(node).root().render());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return JvmSpec.of(node, NodeMain.class, directory.resolve(node + ".log"))
        .withOptions(
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dpekko.logger-startup-timeout=60s",
            "-Dpekko.remote.artery.bind.bind-timeout=60s",
            "--add-opens=java.base/java.nio=ALL-UNNAMED")
        .withArguments(system, settings.toString(), upFile(node).toString());
  }

  private void restartProcess(int victim) {
    JvmProcess process = processes.members().get(victim);
    process.kill();
    process.start();
    awaitUp(process);
  }

  /** Waits for the file that a process creates when it is up, and deletes the file. */
  private void awaitUp(JvmProcess process) {
    Waiting.until(
        process.name() + " reaches every shard",
        JVM_START_TIMEOUT,
        () -> {
          process.requireAlive();
          return Optional.of(upFile(process.name())).filter(up -> isOver || up.toFile().delete());
        });
  }

  private Path upFile(String node) {
    return cluster.directory(node).resolveSibling(node + ".up");
  }

  @Override
  public void afterAll(ExtensionContext context) {
    isOver = true;
    try {
      get(outages);
    } finally {
      processes.close();
      Optional.ofNullable(cluster).ifPresent(Rig::close);
    }
  }
}
