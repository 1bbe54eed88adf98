package counters;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;

/**
 * One node. {@code POST /NAME} increments a counter, {@code GET /NAME} reads it, and {@code GET /}
 * reads the total.
 */
public final class Node {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private Node() {}

  public static void main(String[] args) throws IOException {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "counters");
    String url = system.settings().config().getString("counters.url");
    Database.run(url, "CREATE TABLE IF NOT EXISTS total (increments BIGINT) AS SELECT 0");
    SchemaUtils.createIfNotExists(system).toCompletableFuture().join();
    JdbcProjection.createTablesIfNotExists(() -> Database.open(url), system)
        .toCompletableFuture()
        .join();

    ClusterSharding sharding = ClusterSharding.get(system);
    sharding.init(Entity.of(Counter.TYPE, context -> new Counter(context.getEntityId())));
    Total.start(system, url);

    int port = system.settings().config().getInt("counters.port");
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    server.setExecutor(Executors.newFixedThreadPool(32));
    server.createContext("/", exchange -> answer(sharding, url, exchange));
    server.start();
  }

  private static void answer(ClusterSharding sharding, String url, HttpExchange exchange)
      throws IOException {
    String method = exchange.getRequestMethod();
    String path = exchange.getRequestURI().getPath();
    if (method.equals("GET") && path.equals("/")) {
      respond(exchange, 200, Total.read(url));
      return;
    } else if (!method.matches("GET|POST") || !path.matches("/\\w{1,40}")) {
      respond(exchange, 400, "use POST /NAME or GET /NAME, with 1 to 40 letters or digits");
      return;
    }
    EntityRef<Counter.Command> counter = sharding.entityRefFor(Counter.TYPE, path.substring(1));
    CompletionStage<Long> count =
        counter.ask(method.equals("POST") ? Counter.Increment::new : Counter.Get::new, TIMEOUT);
    try {
      respond(exchange, 200, count.toCompletableFuture().join());
    } catch (CompletionException failed) {
      respond(exchange, 503, failed.getCause().getMessage());
    }
  }

  private static void respond(HttpExchange exchange, int status, Object text) throws IOException {
    byte[] body = (text + "\n").getBytes(UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
