package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows the commands of the manual's page on three JVMs. Only the time and the paths differ. */
@Tag("soak")
class MendingManualTest {
  private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
  private static final String TOKEN = "the-token-of-this-test";
  private static final Duration PATIENCE = Duration.ofMinutes(6);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final List<Integer> ports = FreePorts.take(6);

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void an_operator_finds_and_mends_what_a_bad_release_has_left_with_a_kill_halfway()
      throws IOException {
    System.out.println("logs in " + directory);
    try (JvmGroup good = release("good")) {
      start(good);
      order(good, "node-1", "fill");
      run("troupe backup create /var/backups").done();
    }
    Instant released = Instant.now();
    try (JvmGroup bad = release("bad")) {
      start(bad);
      NODES.forEach(node -> order(bad, node, "load"));
      order(bad, "node-1", "spoil");
      NODES.forEach(node -> order(bad, node, "rest"));
    }
    try (JvmGroup corrected = release("good")) {
      start(corrected);
      NODES.forEach(node -> order(corrected, node, "load"));
      assertThat(order(corrected, "node-2", "read wrong")).isEqualTo("{300=100}");
      List<String> page =
          Files.readAllLines(Path.of("../../../docs/operate/repair.md")).stream()
              .map(String::strip)
              .toList();
      Iterator<String> commands =
          page.stream()
              .filter(line -> line.startsWith("troupe "))
              .map(line -> line.replace("2030-01-31T14:00:00Z", released.toString()))
              .iterator();

      mendSnapshots(corrected, commands);
      mendFailing(corrected, commands, page);

      assertThat(run(commands.next()).done())
          .contains("undoes the repair 'to event 41'", "1 repaired");
      assertThat(commands).isExhausted();
      for (String node : List.of("node-2", "node-3")) {
        long answered = Long.parseLong(order(corrected, node, "rest"));
        System.out.println(node + " has answered " + answered + " asks meanwhile");
        assertThat(answered).isPositive();
      }
    }
    for (String node : NODES) {
      assertThat(Files.readAllLines(directory.resolve(node + ".log")))
          .filteredOn(line -> line.contains("ASK FAILED"))
          .isEmpty();
    }
  }

  private void mendFailing(JvmGroup nodes, Iterator<String> commands, List<String> page) {
    assertThat(tryAll(commands.next()))
        .contains("cannot recover: 10 of 10000", "anna: at event 42", "Smith, John: at event 2");
    assertThat(
            run(commands.next())
                .done()
                .lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("...")))
        .hasSize(5)
        .isSubsetOf(page);
    assertThat(run(commands.next()).done()).contains("1 repaired");
    assertThat(tryAll(commands.next())).contains("failing.txt: 9");
    assertThat(run(commands.next()).done()).contains("9 repaired");
    assertThat(run("troupe entities account --failing").out()).doesNotContain("unknown currency");
    assertThat(order(nodes, "node-3", "read failing")).isEqualTo("{100=9, 4100=1}");
    assertThat(run("troupe entity account Smith").done()).doesNotContain("repaired");
    assertThat(run(commands.next()).done()).contains("Smith, John: from backup");
  }

  private void mendSnapshots(JvmGroup nodes, Iterator<String> commands) {
    order(nodes, "node-3", "be busy");
    assertThat(run(commands.next()).done())
        .contains(
            "before  Balance[cents=300]",
            "after   Balance[cents=200]",
            "105 to repair, 9895 unchanged, 0 refused");
    String mend = commands.next();
    order(nodes, "node-1", "die halfway");
    CompletableFuture<Ran> interrupted =
        CompletableFuture.supplyAsync(() -> run(mend), task -> new Thread(task).start());
    JvmProcess first = nodes.member("node-1");
    Waiting.until(
        "node-1 has died",
        PATIENCE,
        () -> Optional.of(first).filter(it -> !it.isAlive() || interrupted.isDone()));
    assertThat(first.isAlive()).isFalse();
    assertThat(order(nodes, "node-2", "read wrong")).matches("\\{200=\\d+, 300=\\d+}");
    first.start();
    order(nodes, "node-1", "ready");
    assertThat(interrupted.join().failed(4)).contains("repeat");

    assertThat(run(mend).done()).contains("0 refused");
    assertThat(order(nodes, "node-1", "read wrong")).isEqualTo("{200=100}");
    String[] busy = order(nodes, "node-3", "read busy").split(" ", 2);
    long deposits = Long.parseLong(busy[0]);
    assertThat(deposits).isPositive();
    assertThat(busy[1]).isEqualTo("{%d=5}".formatted((2 + deposits) * ReleaseMain.DEPOSIT));
  }

  /** Runs a search with {@code --try-all}, which always says what it has left out. */
  private String tryAll(String command) {
    Ran ran = run(command);
    assertThat(ran.exitCode()).as("%s", ran).isZero();
    assertThat(ran.err().lines())
        .containsExactly("entities with another persistence id than account|ID were not tried");
    return ran.out();
  }

  private Ran run(String command) {
    String addresses =
        ports.subList(3, 6).stream()
            .map(port -> "127.0.0.1:" + port)
            .collect(Collectors.joining(","));
    String[] words =
        Stream.of(command.split(" "))
            .skip(1)
            .map(word ->
                word.replace("/var/", directory + "/")
                    .replace("failing.txt", directory + "/failing.txt"))
            .toArray(String[]::new);
    long startNanos = System.nanoTime();
    Ran ran = Ran.of(Map.of("TROUPE_AT", addresses, "TROUPE_TOKEN", TOKEN), words);
    System.out.printf(
        "$ %s (%d ms)%n%s%s",
        command, (System.nanoTime() - startNanos) / 1_000_000, ran.out(), ran.err());
    return ran;
  }

  private JvmGroup release(String kind) throws IOException {
    List<JvmSpec> specs = new ArrayList<>();
    for (String node : NODES) {
      Path own = Files.createDirectories(directory.resolve(node));
      Files.writeString(own.resolve("node.conf"), settings(node));
      specs.add(
          JvmSpec.of(node, ReleaseMain.class, directory.resolve(node + ".log"))
              .withArguments(own.toString(), kind)
              .withOptions("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    }
    return JvmGroup.of(specs);
  }

  private String settings(String node) {
    int index = NODES.indexOf(node);
    return """
    pekko.actor { provider = cluster, allow-java-serialization = on, warn-about-java-serializer-usage = off }
    pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
    pekko.management.http { hostname = "127.0.0.1", port = %d }
    pekko.cluster.seed-nodes = %s
    pekko.persistence.journal.plugin = troupe.sharding.journal
    pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
    troupe { node-id = %s, data-dir = "%s", gateway.direct.port = 0 }
    troupe.sharding { shards = 7, founding-nodes = %s }
    troupe.management { token = %s, locations = ["%s"] }
    """
        .formatted(
            ports.get(index),
            ports.get(3 + index),
            ports.subList(0, 3).stream()
                .map(port -> "\"pekko://bank@127.0.0.1:" + port + "\"")
                .toList(),
            node,
            directory.resolve(node).resolve("data"),
            NODES,
            TOKEN,
            directory.resolve("backups"));
  }

  private void start(JvmGroup nodes) {
    nodes.startAll();
    NODES.forEach(node -> order(nodes, node, "ready"));
  }

  private String order(JvmGroup nodes, String node, String order) {
    Path own = directory.resolve(node);
    Path answer = own.resolve("answer");
    try {
      Files.deleteIfExists(answer);
      Files.move(Files.writeString(own.resolve("order.new"), order), own.resolve("order"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Waiting.until(
        node + " has carried out: " + order,
        PATIENCE,
        () -> {
          nodes.member(node).requireAlive();
          return Optional.of(answer).filter(Files::exists).map(MendingManualTest::read);
        });
  }

  private static String read(Path file) {
    try {
      return Files.exists(file) ? Files.readString(file) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
