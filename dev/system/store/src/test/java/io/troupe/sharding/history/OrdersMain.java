package io.troupe.sharding.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A node with {@link Orders}. The test speaks to it over HTTP: {@code /place/FROM/TO} and {@code
 * /read/FROM/TO} answer with a line for each order, and {@code /idle} says whether this node's
 * replicas have no call left.
 */
final class OrdersMain {
  private OrdersMain() {}

  /** Runs a node until it is killed. Takes the arguments of {@link NodeMain}. */
  public static void main(String[] arguments) throws IOException {
    Config config = ConfigFactory.parseString(arguments[3]).withFallback(ConfigFactory.load());
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), NodeMain.SYSTEM, config.resolve());
    Orders orders =
        new Orders(
            ReplicatedSharding.get(system),
            arguments[0],
            URI.create(config.getString("orders.provider")));
    Shards shards = StoreNode.get(system).shards().open().toCompletableFuture().join();
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), config.getInt("orders.port")),
            0);
    server.setExecutor(Executors.newFixedThreadPool(4));
    server.createContext("/place", exchange -> askAll(exchange, orders::place));
    server.createContext("/read", exchange -> askAll(exchange, orders::read));
    server.createContext("/idle", exchange -> answer(exchange, 200, "" + isIdle(shards)));
    server.start();
  }

  private static boolean isIdle(Shards shards) {
    return shards.all().stream()
        .allMatch(shard -> shard.link().deliveries().oldestDue() == WaitingDeliveries.NEVER);
  }

  private static void askAll(HttpExchange exchange, IntFunction<CompletionStage<String>> ask)
      throws IOException {
    String[] path = exchange.getRequestURI().getPath().split("/", -1);
    List<CompletableFuture<String>> replies =
        IntStream.range(Integer.parseInt(path[2]), Integer.parseInt(path[3]))
            .mapToObj(order -> ask.apply(order).toCompletableFuture())
            .toList();
    try {
      answer(
          exchange,
          200,
          replies.stream().map(reply -> reply.join() + "\n").collect(Collectors.joining()));
    } catch (CompletionException failed) {
      answer(exchange, 503, failed.toString());
    }
  }

  static void answer(HttpExchange exchange, int status, String text) throws IOException {
    try (exchange) {
      byte[] body = text.getBytes(UTF_8);
      exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
