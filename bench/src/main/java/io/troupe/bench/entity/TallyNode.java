package io.troupe.bench.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.driver.OfferedLoad;
import io.troupe.bench.driver.OpenLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;

/** A process that runs tallies until it is killed, and does what {@link TallyJvms} asks for. */
final class TallyNode {
  /** The system property that names the {@link ShardingContestant}. */
  static final String CONTESTANT = "tally.contestant";

  /** The system property with the node's HTTP port. */
  static final String HTTP_PORT = "tally.http-port";

  private static final int BUSY_ENTITIES = 1_000;
  private static final int BUSY_EVENT_BYTES = 100;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ShardingContestant contestant;
  private final ActorSystem<?> system;
  private final ClusterSharding sharding;
  private final OfferedLoad offered;

  private TallyNode(ShardingContestant contestant, Nodes.Place place) {
    this.contestant = contestant;
    this.system = contestant.start(place.spec(), place.node());
    this.sharding = contestant.sharding(system);
    this.offered = new OfferedLoad(place.node(), () -> write(OpenLoop.FAILED));
  }

  public static void main(String[] arguments) throws IOException {
    TallyNode node =
        new TallyNode(
            ShardingContestant.valueOf(System.getProperty(CONTESTANT)), Nodes.Place.of(arguments));
    System.setProperty("sun.net.httpserver.nodelay", "true");
    int port = Integer.parseInt(System.getProperty(HTTP_PORT));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", node::handle);
    server.start();
  }

  /** Serves {@code /COMMAND?ARGUMENT}. */
  private void handle(HttpExchange exchange) throws IOException {
    int status = 200;
    String text;
    try {
      text = answer(exchange.getRequestURI().getPath(), exchange.getRequestURI().getQuery());
    } catch (RuntimeException failed) {
      status = 500;
      text = failed.toString();
    }
    try (exchange) {
      exchange.sendResponseHeaders(status, text.isEmpty() ? -1 : 0);
      exchange.getResponseBody().write(text.getBytes(UTF_8));
    }
  }

  private String answer(String command, String argument) {
    return switch (command) {
      case "/answers" -> {
        String[] words = argument.split(",", 2); // the entity, and the timeout
        count(words[0], Duration.parse(words[1]));
        yield "";
      }
      case "/offer" -> {
        Done done = offered.change(Integer.parseInt(argument));
        yield done.operations() + " " + done.failures() + " " + done.latencies().getMaxValue();
      }
      case "/ready" -> contestant.isReady(system) ? "1" : "0";
      case "/spread" -> contestant.areShardsSpread(system) ? "1" : "0";
      case "/total" ->
          String.valueOf(
              IntStream.range(0, BUSY_ENTITIES).map(i -> count("busy-" + i, TIMEOUT)).sum());
      default -> throw new IllegalArgumentException(command);
    };
  }

  private CompletionStage<?> write(Duration timeout) {
    String entity = "busy-" + ThreadLocalRandom.current().nextInt(BUSY_ENTITIES);
    return Tally.ask(sharding, entity, true, BUSY_EVENT_BYTES, timeout);
  }

  private int count(String entity, Duration timeout) {
    return join(Tally.ask(sharding, entity, false, 0, timeout)).count();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
