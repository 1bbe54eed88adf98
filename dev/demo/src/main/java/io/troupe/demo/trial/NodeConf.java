package io.troupe.demo.trial;

import io.troupe.app.Main;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.ProxiedNetwork.Endpoint;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configuration file of a node: {@code conf/common.conf} of this project, with ports and
 * directories of its own.
 *
 * @param endpoint where other nodes reach it
 * @param directory of all nodes of the cluster
 */
record NodeConf(Endpoint endpoint, int httpPort, Path directory) {
  /** The options by which {@code ./troupe} gives a JVM its class data archive. */
  private static final Pattern ARCHIVE_OPTION =
      Pattern.compile("^(-XX:SharedArchiveFile=|-XX:.VerifySharedSpaces|-Xlog:(cds|aot))");

  String name() {
    return endpoint.node();
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + httpPort + "/");
  }

  Path file() {
    return directory.resolve(name() + ".conf");
  }

  /**
   * Returns how to start the node. Its JVM has the quick compiler only: nodes that live for
   * seconds, several on a few cores, would mostly run the slow one.
   */
  JvmSpec jvm(Path logback) {
    Stream<String> own =
        Stream.of(
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:MetaspaceSize=128m",
            "-XX:TieredStopAtLevel=1",
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "-Dlogback.configurationFile=" + logback);
    Stream<String> ofArchive =
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(ARCHIVE_OPTION.asPredicate());
    return JvmSpec.of(name(), Main.class, directory.resolve(name() + ".log"))
        .withOptions(Stream.concat(ofArchive, own).toArray(String[]::new))
        .withArguments("node", file().toString());
  }

  /**
   * Writes the file.
   *
   * @param common the settings that all nodes share
   * @param all every node of the cluster
   * @param settings lines of HOCON that win over everything else
   */
  void write(Path common, List<Endpoint> all, String... settings) throws IOException {
    String seeds =
        all.stream()
            .map(node -> "\"pekko://troupe@127.0.0.1:" + node.publishedPort() + "\"")
            .collect(Collectors.joining(", "));
    Files.writeString(
        file(),
        String.format(
            """
            include required(file("%s"))
            troupe.node-id = %s
            troupe.data-dir = "%s"
            troupe.groups.kv.voters = [%s]
            troupe.app.http.port = %d
            pekko.management.http.port = 0
            %s
            pekko.cluster.seed-nodes = [%s]
            %s
            """,
            common,
            name(),
            directory.resolve(name()),
            all.stream().map(Endpoint::node).collect(Collectors.joining(", ")),
            httpPort,
            endpoint.config(),
            seeds,
            String.join("\n", settings)));
  }
}
