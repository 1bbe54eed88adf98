package io.troupe.bench.driver;

import com.typesafe.config.ConfigFactory;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmSpec;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Starts the nodes of a cluster. The benchmarks also run on the classes of earlier releases, so
 * they cannot use the cluster of the testkit.
 */
public final class Nodes {

  private Nodes() {}

  /**
   * Starts one ActorSystem on loopback.
   *
   * @param port 0 for any
   * @param settings HOCON, on top of the defaults
   */
  public static ActorSystem<Void> start(String systemName, int port, String settings) {
    String common =
        """
        pekko.loglevel = WARNING
        pekko.cluster.jmx.multi-mbeans-in-same-jvm = on
        pekko.remote.artery.canonical { hostname = "%s", port = %d }
        """
            .formatted(ClusterSpec.HOST, port);
    if (ConfigFactory.defaultReference().hasPath("troupe.management")) {
      common += "troupe.management.server = off\n"; // all nodes would want the same port
    }
    return ActorSystem.create(
        Behaviors.empty(),
        systemName,
        // Wherever the directories are, the nodes are laptops, and bootstrap by themselves.
        ConfigFactory.parseString("java.io.tmpdir = /")
            .withFallback(ConfigFactory.load(ConfigFactory.parseString(common + settings))));
  }

  /**
   * Starts a JVM for each node, with the names node-0, node-1 and so on.
   *
   * @param main reads its arguments with {@link Place#of}
   * @param options of each node's JVM
   */
  public static JvmGroup inJvms(
      ClusterSpec spec, String classPath, Class<?> main, IntFunction<List<String>> options) {
    List<JvmSpec> specs = new ArrayList<>();
    for (int node = 0; node < spec.ports().size(); node++) {
      specs.add(
          JvmSpec.of("node-" + node, main, spec.directory().resolve("node-" + node + ".log"))
              .withClassPath(
                  Stream.of(classPath.split(File.pathSeparator, -1)).map(Path::of).toList())
              .withArguments(new Place(node, spec).arguments().toArray(String[]::new))
              .withOptions(options.apply(node).toArray(String[]::new)));
    }
    JvmGroup jvms = JvmGroup.of(specs);
    jvms.startAll();
    return jvms;
  }

  /** The number and the cluster of a node that {@link #inJvms} has started. */
  public record Place(int node, ClusterSpec spec) {
    public static Place of(String[] arguments) {
      List<Integer> ports = Arrays.stream(arguments).skip(2).map(Integer::valueOf).toList();
      return new Place(
          Integer.parseInt(arguments[0]), new ClusterSpec(Path.of(arguments[1]), ports));
    }

    /** Returns the arguments that {@link #of} reads. */
    public List<String> arguments() {
      return Stream.concat(Stream.of(node, spec.directory()), spec.ports().stream())
          .map(String::valueOf)
          .toList();
    }
  }
}
