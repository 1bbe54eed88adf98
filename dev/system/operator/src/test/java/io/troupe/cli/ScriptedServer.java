package io.troupe.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server on loopback that answers as it is told, for what a real node does too rarely. */
final class ScriptedServer implements AutoCloseable {
  /** The status that stands for closing the connection without an answer. */
  static final int HANG_UP = 0;

  private record Reply(int status, String body) {}

  private final HttpServer server;
  private final Map<String, Queue<Reply>> replies = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  ScriptedServer() {
    this(plain());
  }

  ScriptedServer(HttpServer bound) {
    server = bound;
    server.createContext("/", this::answer);
    server.start();
  }

  private static HttpServer plain() {
    try {
      return HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Adds a reply to those of a route, whose last one is repeated. Quotes are written as {@code '}.
   */
  ScriptedServer on(String route, int status, String body) {
    replies
        .computeIfAbsent("/troupe" + route, any -> new ConcurrentLinkedQueue<>())
        .add(new Reply(status, body.replace('\'', '"')));
    return this;
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns each request as its method, URI, body and authorization. */
  List<String> requests() {
    return requests;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.add(
          String.join(
                  " ",
                  exchange.getRequestMethod(),
                  exchange.getRequestURI().toString(),
                  new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                  Objects.toString(exchange.getRequestHeaders().getFirst("Authorization"), ""))
              .strip());
      Queue<Reply> queue = replies.get(exchange.getRequestURI().getPath());
      Reply reply =
          queue == null
              ? new Reply(404, "<h1>Not found</h1>")
              : queue.size() > 1 ? queue.remove() : queue.element();
      if (reply.status() != HANG_UP) {
        exchange.sendResponseHeaders(reply.status(), 0);
        exchange.getResponseBody().write(reply.body().getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
