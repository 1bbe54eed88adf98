package io.troupe.sharding.size;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three JVMs with 256 MiB of heap hold {@code -Dtests.large.mebibytes} of events. One loses its
 * disk and is taken in again, while 5 MiB/s are written.
 */
@EnabledIfSystemProperty(named = "tests.large.mebibytes", matches = "\\d+")
class LargeStateTest {
  private static final List<String> NAMES = List.of("node-1", "node-2", "node-3");
  private static final Path LOGBACK = Path.of("../../../conf/logback.xml").toAbsolutePath();
  private static final Duration PATIENCE = Duration.ofMinutes(20);

  private final long mebibytes = Long.getLong("tests.large.mebibytes", 0);
  private final List<Integer> ports = FreePorts.take(NAMES.size());

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @Test
  @Tag("soak")
  void a_lost_disk_is_filled_again_with_far_more_than_the_heap_while_others_write()
      throws IOException {
    try (JvmGroup jvms =
        JvmGroup.of(IntStream.range(0, NAMES.size()).mapToObj(this::spec).toList())) {
      jvms.startAll();
      Duration filling = await(jvms, LargeStateNode.FILLED);
      JvmProcess lost = jvms.member("node-3");
      lost.kill();
      delete(directory.resolve("node-3"));
      Files.createFile(directory.resolve("node-3-again"));
      lost.start();
      Files.createFile(directory.resolve(LargeStateNode.RENEW));
      Duration renewing = await(jvms, LargeStateNode.RENEWED);
      Files.createFile(directory.resolve(LargeStateNode.END));
      await(jvms, LargeStateNode.RESULT);

      long longestMillis = Long.parseLong(Files.readString(directory.resolve("result")));
      System.out.printf(
          "%,d MiB written in %d s; lost disk filled again in %d s, longest write meanwhile %d"
              + " ms%n",
          mebibytes, filling.toSeconds(), renewing.toSeconds(), longestMillis);
      assertThat(jvms.alive()).hasSize(NAMES.size());
    }
  }

  private Duration await(JvmGroup jvms, String sign) {
    long begun = System.nanoTime();
    Waiting.until(
        sign,
        PATIENCE,
        () -> {
          jvms.members().forEach(JvmProcess::requireAlive);
          return Optional.of(sign).filter(name -> Files.exists(directory.resolve(name)));
        });
    return Duration.ofNanos(System.nanoTime() - begun);
  }

  private static void delete(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private JvmSpec spec(int number) {
    String node = NAMES.get(number);
    return JvmSpec.of(node, LargeStateNode.class, directory.resolve(node + ".log"))
        .withOptions(
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:MetaspaceSize=128m",
            "-Dlogback.configurationFile=" + LOGBACK,
            "--add-opens=java.base/java.nio=ALL-UNNAMED")
        .withArguments(
            node, directory.toString(), String.valueOf(mebibytes << 20), config(node, number));
  }

  private String config(String node, int number) {
    String seeds =
        ports.stream()
            .map(port -> "\"pekko://" + LargeStateNode.SYSTEM + "@127.0.0.1:" + port + "\"")
            .collect(Collectors.joining(", "));
    return """
    troupe.node-id = %s
    troupe.data-dir = "%s"
    troupe.gateway.contact-points = [%s]
    troupe.sharding { founding-nodes = [%s], shards = 7 }
    troupe.sharding.replace-lost-disk-after = off # the writer fills the disk, a group at a time
    pekko {
      loglevel = WARNING
      logger-startup-timeout = 60s
      actor.provider = cluster
      cluster.seed-nodes = [%s]
      cluster.downing-provider-class = ""
      persistence.journal.plugin = troupe.sharding.journal
      persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      remote.artery { transport = tcp, canonical { hostname = "127.0.0.1", port = %d } }
    }
    """
        .formatted(
            node,
            directory.resolve(node),
            seeds,
            String.join(", ", NAMES),
            seeds,
            ports.get(number));
  }
}
