package io.troupe.bench.events;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the start of a node, with and without its class data archive. */
@Command(
    name = "start",
    description = {
      "Starts one node by ./troupe on an empty directory, until it has stored a deposit.",
      "Compares its CPU time with that of an earlier commit."
    })
public final class StartBenchmark extends Benchmark {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @Option(names = "--against", description = "The earlier commit.")
  private String against = "2c5f7b03";

  @Option(names = "--rounds", description = "Each starts all contestants, one after the other.")
  private int rounds = 3;

  private record Launcher(String name, Path tree, String options) {}

  private record Start(double cpuSeconds, double seconds) {}

  @Override
  protected boolean run() throws Exception {
    requireAtLeast(1, "--rounds", List.of(rounds));
    Path scratch = scratch();
    Path checkout = Release.CHECKOUT.toAbsolutePath();
    List<Launcher> launchers =
        List.of(
            new Launcher(against, Release.sources(against), ""),
            new Launcher("without the archive", checkout, "-Xshare:auto"),
            new Launcher("with the archive", checkout, ""));
    for (Launcher launcher : launchers) {
      ProcessBuilder build = command(launcher, "--help").inheritIO();
      if (build.redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor() != 0) {
        throw new RunFailed("./troupe does not run in " + launcher.tree());
      }
    }
    Start[][] starts = new Start[rounds][launchers.size()];
    for (int round = 0; round < rounds; round++) {
      for (int turn = 0; turn < launchers.size(); turn++) {
        int next = (round + turn) % launchers.size();
        starts[round][next] =
            start(launchers.get(next), Files.createTempDirectory(scratch, "node"));
      }
    }
    print(launchers, List.of(starts));
    return true;
  }

  private void print(List<Launcher> launchers, List<Start[]> starts) {
    Table table =
        new Table()
            .text("start")
            .column("s", "%.1f")
            .column("s of CPU", "%.1f")
            .column("CPU against " + against, "%.2f")
            .column("range");
    for (Launcher launcher : launchers) {
      int own = launchers.indexOf(launcher);
      Sample ratios =
          new Sample(starts.stream().mapToDouble(it -> it[own].cpuSeconds() / it[0].cpuSeconds()));
      table.print(
          launcher.name(),
          new Sample(starts.stream().mapToDouble(it -> it[own].seconds())).median(),
          new Sample(starts.stream().mapToDouble(it -> it[own].cpuSeconds())).median(),
          ratios.median(),
          ratios.range("%.2f to %.2f", 0, 100));
    }
  }

  private static ProcessBuilder command(Launcher launcher, String... arguments) {
    ProcessBuilder builder = new ProcessBuilder(launcher.tree().resolve("troupe").toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().merge("JAVA_OPTS", launcher.options(), (given, own) -> given + " " + own);
    return builder;
  }

  private static Start start(Launcher launcher, Path directory) throws Exception {
    List<Integer> ports = FreePorts.take(2);
    Path conf = directory.resolve("node.conf");
    Files.writeString(
        conf,
        """
        include required(file("%1$s/conf/common.conf"))
        troupe { node-id = node-1, data-dir = "%2$s/data", groups.kv.voters = [node-1] }
        troupe.app.http.port = %3$d
        pekko.management.http.port = 0
        pekko.remote.artery.canonical.port = %4$d
        pekko.cluster.seed-nodes = ["pekko://troupe@127.0.0.1:%4$d"]
        """
            .formatted(launcher.tree(), directory, ports.get(0), ports.get(1)));
    URI url = URI.create("http://127.0.0.1:" + ports.get(0) + "/accounts/anna/deposits/1?amount=1");
    HttpRequest deposit =
        HttpRequest.newBuilder(url)
            .timeout(TIMEOUT)
            .PUT(HttpRequest.BodyPublishers.noBody())
            .build();
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    Path log = directory.resolve("node.log");
    long begunNanos = System.nanoTime();
    Process node =
        command(launcher, "node", conf.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      while (!succeeds(client, deposit)) {
        if (!node.isAlive() || System.nanoTime() - begunNanos > TIMEOUT.toNanos()) {
          throw new RunFailed(launcher.name() + " stores no deposit:\n" + Files.readString(log));
        }
        Thread.sleep(100);
      }
      Duration cpu = node.info().totalCpuDuration().orElseThrow();
      return new Start(cpu.toNanos() / 1e9, (System.nanoTime() - begunNanos) / 1e9);
    } finally {
      node.destroyForcibly().waitFor();
    }
  }

  private static boolean succeeds(HttpClient client, HttpRequest request)
      throws InterruptedException {
    try {
      return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() / 100 == 2;
    } catch (IOException notUpYet) {
      return false;
    }
  }
}
