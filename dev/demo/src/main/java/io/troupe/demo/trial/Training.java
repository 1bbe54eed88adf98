package io.troupe.demo.trial;

import io.troupe.app.cli.TroupeCommand;
import io.troupe.app.node.AppNode;
import io.troupe.app.node.ConfFile;
import io.troupe.app.node.NodeStartException;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.ProxiedNetwork.Endpoint;
import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;

/**
 * Runs a node and some commands once, on loopback and in a temporary directory. {@code ./troupe}
 * puts the classes that this loads into its class data archive.
 */
public final class Training {
  private static final long MAX_MINUTES = 3;

  private Training() {}

  /** Takes the path of {@code conf/common.conf}. */
  public static void main(String[] arguments) {
    Path directory = TrialDirectory.create("training");
    FutureTask<Integer> training = new FutureTask<>(() -> run(Path.of(arguments[0]), directory));
    new Thread(training, "training").start();
    int exitCode = 1;
    try {
      exitCode = training.get(MAX_MINUTES, TimeUnit.MINUTES);
      TrialDirectory.delete(directory);
    } catch (ExecutionException | InterruptedException | TimeoutException | TrialFailure e) {
      LoggerFactory.getLogger(Training.class).error("The training in {} has failed", directory, e);
    }
    System.exit(exitCode);
  }

  static int run(Path common, Path directory)
      throws IOException, NodeStartException, InterruptedException {
    List<Integer> ports = FreePorts.take(2);
    Endpoint endpoint =
        new Endpoint("node-1", ports.get(0), ports.get(0), InetAddress.getLoopbackAddress(), 0, 0);
    NodeConf conf = new NodeConf(endpoint, ports.get(1), directory);
    conf.write(common, List.of(endpoint), "troupe.sharding.shards = 3");
    AppNode node = AppNode.start(ConfFile.load(conf.file()));
    try (node) {
      HttpClient client = HttpClient.newHttpClient();
      for (String path : List.of("deposits/1?amount=2", "transfers/2?to=ben&amount=1")) {
        HttpRequest request =
            HttpRequest.newBuilder(conf.url().resolve("accounts/anna/" + path))
                .PUT(HttpRequest.BodyPublishers.noBody())
                .build();
        while (client.send(request, HttpResponse.BodyHandlers.ofString()).statusCode() >= 500) {
          Waiting.pause(TimeUnit.MILLISECONDS.toNanos(100));
        }
      }
      PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
      return TroupeCommand.run(out, out, "put", "--url", conf.url().toString(), "key", "value");
    }
  }
}
