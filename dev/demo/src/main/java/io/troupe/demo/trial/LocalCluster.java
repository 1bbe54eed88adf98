package io.troupe.demo.trial;

import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import io.troupe.testkit.multijvm.ProxiedNetwork.Endpoint;
import io.troupe.testkit.multijvm.TrialFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Some nodes on this machine, each in a JVM of its own, on free loopback ports. They are killed
 * when the cluster is closed, and when this JVM ends in whatever way.
 */
final class LocalCluster implements AutoCloseable {
  private final NodeApi api = new NodeApi();
  private final JvmGroup jvms;
  private final List<NodeProcess> nodes;

  private LocalCluster(JvmGroup jvms, List<NodeProcess> nodes) {
    this.jvms = jvms;
    this.nodes = nodes;
  }

  /**
   * Writes the configuration of nodes that connect to each other directly. Starts nothing yet.
   *
   * @param home the directory with {@code conf/} of this project
   * @param directory an existing directory for configuration, data and logs
   * @param settings lines of HOCON for every node
   */
  static LocalCluster of(int size, Path home, Path directory, String... settings) {
    return of(size, home, directory, node -> List.of(settings));
  }

  /** Does the same with lines of HOCON for each node, by its name. */
  static LocalCluster of(
      int size, Path home, Path directory, Function<String, List<String>> settings) {
    List<Integer> ports = FreePorts.take(size);
    List<Endpoint> endpoints = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      int port = ports.get(i);
      endpoints.add(
          new Endpoint("node-" + (i + 1), port, port, InetAddress.getLoopbackAddress(), 0, 0));
    }
    return of(endpoints, home, directory, UnaryOperator.identity(), settings);
  }

  /**
   * Writes the configuration of nodes that connect to each other through the proxies of a network,
   * and whose disks can be broken. The caller closes the network.
   *
   * @param settings lines of HOCON for every node
   */
  static LocalCluster behind(
      ProxiedNetwork network, Path home, Path directory, String... settings) {
    return of(
        network.endpoints(),
        home,
        directory,
        jvm -> jvm.withDiskFaults("io.troupe.persistence"),
        node -> List.of(settings));
  }

  private static LocalCluster of(
      List<Endpoint> endpoints,
      Path home,
      Path directory,
      UnaryOperator<JvmSpec> change,
      Function<String, List<String>> settings) {
    Path common = home.resolve("conf").resolve("common.conf").toAbsolutePath();
    if (!Files.isRegularFile(common)) {
      throw new TrialFailure(
          common
              + ": no such file. Start this through ./troupe, or set TROUPE_HOME to where it is");
    }
    List<Integer> httpPorts = FreePorts.take(endpoints.size());
    List<NodeConf> confs = new ArrayList<>();
    for (int i = 0; i < endpoints.size(); i++) {
      confs.add(new NodeConf(endpoints.get(i), httpPorts.get(i), directory));
    }
    try {
      for (NodeConf conf : confs) {
        conf.write(common, endpoints, settings.apply(conf.name()).toArray(String[]::new));
      }
    } catch (IOException e) {
      throw new TrialFailure("cannot write the nodes' configuration: " + e.getMessage(), e);
    }
    Path logback = common.resolveSibling("logback.xml");
    JvmGroup jvms =
        JvmGroup.of(confs.stream().map(conf -> change.apply(conf.jvm(logback))).toList());
    return new LocalCluster(
        jvms,
        confs.stream().map(conf -> new NodeProcess(jvms.member(conf.name()), conf.url())).toList());
  }

  List<NodeProcess> nodes() {
    return nodes;
  }

  /** Returns the nodes whose process runs. */
  List<NodeProcess> alive() {
    return nodes.stream().filter(node -> node.jvm().isAlive()).toList();
  }

  /** Returns one node after the other for growing numbers. */
  NodeProcess node(int turn) {
    return nodes.get(turn % nodes.size());
  }

  NodeApi api() {
    return api;
  }

  JvmGroup jvms() {
    return jvms;
  }

  /** Starts every node that does not run. */
  void startAll() {
    jvms.startAll();
  }

  /** Kills every node, and closes the cluster for good. */
  @Override
  public void close() {
    jvms.close();
  }
}
