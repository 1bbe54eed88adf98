package io.troupe.bench.events;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Nodes;
import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A further node of an {@link Application}, in a JVM of its own. It tells the size of its state.
 */
final class JoiningMain implements ForkedJvm.Program {
  private final Nodes own;

  private JoiningMain(int node, String settings, Path directory) {
    String place = "troupe { node-id = further, data-dir = \"%s\" }".formatted(directory);
    this.own =
        new Nodes(
            1,
            only ->
                Application.start(Store.TROUPE, node, FreePorts.take(1).get(0), settings + place));
  }

  /** Starts the JVM with the flags of this one, and its data below an existing directory. */
  static ForkedJvm fork(Application cluster, Path directory) throws IOException {
    List<String> flags = ManagementFactory.getRuntimeMXBean().getInputArguments();
    return new ForkedJvm(
        new ForkedJvm.Options(flags, directory, Optional.empty()),
        "further",
        List.of(),
        ForkedJvm.CLASS_PATH,
        JoiningMain.class,
        List.of(String.valueOf(cluster.size()), cluster.settings()));
  }

  /** Arguments: the node's number, and the cluster's settings. */
  public static void main(String[] arguments) {
    int node = Integer.parseInt(arguments[0]);
    System.exit(
        ForkedJvm.serve(directory -> new JoiningMain(node, arguments[1], directory)) ? 0 : 1);
  }

  @Override
  public MeasuredRun answer(String request) {
    Path state = ReplicaHost.get(own.system(0)).directory("shards");
    return new MeasuredRun(Map.of(Figure.GIGABYTES, FillMain.gigabytesIn(state.toFile())), "");
  }
}
