package io.troupe.bench.entity;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.troupe.bench.entity.Tally.Answer;
import io.troupe.bench.entity.Tally.Count;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;

/** A plain HTTP handler on a node, which asks a tally once and waits for it; and its client. */
final class TallyHttp {
  /** The system property that names a node's HTTP port. Without it the node has no handler. */
  static final String PORT = "tally.http-port";

  private static final int ANSWERED = 204;
  private static final int TIMED_OUT = 504;

  private final HttpClient client =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  /** Serves {@code /ENTITY?TIMEOUT_MILLIS} on the loopback interface. */
  static void serve(int port, ClusterSharding sharding) {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    try {
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
      server.setExecutor(Executors.newCachedThreadPool());
      server.createContext("/", exchange -> handle(exchange, sharding));
      server.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void handle(HttpExchange exchange, ClusterSharding sharding) throws IOException {
    URI uri = exchange.getRequestURI();
    try (exchange) {
      exchange.sendResponseHeaders(
          ask(sharding, uri.getPath().substring(1), Long.parseLong(uri.getQuery())), -1);
    }
  }

  private static int ask(ClusterSharding sharding, String entity, long timeoutMillis) {
    try {
      sharding
          .entityRefFor(Tally.TYPE, entity)
          .<Answer>ask(replyTo -> new Count(false, 0, replyTo), Duration.ofMillis(timeoutMillis))
          .toCompletableFuture()
          .join();
      return ANSWERED;
    } catch (CompletionException unanswered) {
      return TIMED_OUT;
    }
  }

  /** Returns whether the handler at a port got an answer from an entity within the timeout. */
  boolean isAnswered(int port, String entity, Duration timeout) throws InterruptedException {
    URI uri = URI.create("http://127.0.0.1:%d/%s?%d".formatted(port, entity, timeout.toMillis()));
    try {
      return client
              .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding())
              .statusCode()
          == ANSWERED;
    } catch (IOException notListeningYet) {
      Thread.sleep(timeout.dividedBy(10).toMillis());
      return false;
    }
  }
}
