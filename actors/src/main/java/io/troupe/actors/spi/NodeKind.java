package io.troupe.actors.spi;

import com.typesafe.config.Config;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells a server from a laptop, by the configuration alone. A laptop, which includes a test, has
 * all its ports on loopback, and a {@code troupe.data-dir} that is relative or below {@code
 * java.io.tmpdir}. The node of a test with Pekko's test kit and the port 0 may have any host. Every
 * other node is a server, and gets the stricter defaults.
 *
 * @param reason the setting that decides, as a clause for a log line or an error
 */
public record NodeKind(boolean isServer, String reason) {
  private static final String DATA_DIR = "troupe.data-dir";
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[?::1]?");

  /** Pekko Management's default, in whose place Troupe listens on loopback. */
  private static final String UNSET = "<hostname>";

  /**
   * Returns the kind of the node that has this configuration.
   *
   * @param config of the ActorSystem, with the defaults and the system properties
   */
  public static NodeKind of(Config config) {
    return Stream.of(arteryKey(config), managementKey(config))
        .flatMap(Optional::stream)
        .filter(key -> !LOOPBACK.matcher(config.getString(key)).matches())
        .map(key -> new NodeKind(true, setting(config, key) + " is not a loopback address"))
        .findFirst()
        .orElseGet(() -> byDirectory(config));
  }

  private static boolean hasLaptopDirectory(Config config) {
    // Unlike a Path, a File takes any text. The start of the node refuses one that is no path.
    File directory = new File(config.getString(DATA_DIR));
    return !directory.isAbsolute()
        || Path.of(directory.toURI().normalize())
            .startsWith(Path.of(config.getString("java.io.tmpdir")).toAbsolutePath().normalize());
  }

  /** Returns the start of an error that only a server gets. */
  public String whyServer() {
    return "This node is a server, as " + reason;
  }

  private static NodeKind byDirectory(Config config) {
    String directory = setting(config, DATA_DIR);
    return hasLaptopDirectory(config)
        ? new NodeKind(
            false, "it listens only on loopback, and " + directory + " is relative or temporary")
        : new NodeKind(true, directory + " is absolute, and not below java.io.tmpdir");
  }

  static boolean hasRemoting(Config config) {
    return !config.getString("pekko.actor.provider").matches("local|.*[.]LocalActorRefProvider");
  }

  private static Optional<String> arteryKey(Config config) {
    return !hasRemoting(config) || isOfTest(config)
        ? Optional.empty()
        : firstSet(
            config, "pekko.remote.artery.bind.hostname", "pekko.remote.artery.canonical.hostname");
  }

  /** Pekko's default host is the machine's address, which the node of a test need not override. */
  private static boolean isOfTest(Config config) {
    return config.hasPath("pekko.test.single-expect-default")
        && config.getString("pekko.remote.artery.canonical.port").equals("0")
        && config.getString("troupe.node-id").isEmpty()
        && Stream.of("pekko.cluster.seed-nodes", "troupe.sharding.founding-nodes")
            .noneMatch(key -> config.hasPath(key) && !ConfigLists.values(config, key).isEmpty());
  }

  private static Optional<String> managementKey(Config config) {
    return firstSet(config, "pekko.management.http.bind-hostname", "pekko.management.http.hostname")
        .filter(key -> !config.getString(key).equals(UNSET));
  }

  private static Optional<String> firstSet(Config config, String... keys) {
    return Stream.of(keys)
        .filter(key -> config.hasPath(key) && !config.getString(key).isEmpty())
        .findFirst();
  }

  private static String setting(Config config, String key) {
    return key + " = \"" + config.getString(key) + "\"";
  }
}
