package io.troupe.demo.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.troupe.testkit.multijvm.TrialFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shows the dashboard of the first node with buttons that kill and start nodes. It passes GET
 * requests on to that node, and adds a script to the page. So no node has such a button or route,
 * and the page can start even its own node again. Only its own page on loopback may call it.
 */
final class WatchPage implements AutoCloseable {
  /** More than the streams that a dashboard serves, each of which takes a thread here. */
  private static final int THREADS = 48;

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);
  private static final Pattern ACTION = Pattern.compile("/demo/nodes/([^/]+)/(kill|start)");
  private static final String SCRIPT = "<script type=\"module\" src=\"/demo/buttons.js\"></script>";
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final List<String> PASSED_HEADERS =
      List.of("Content-Type", "Content-Security-Policy", "Location");

  private final WatchedCluster cluster;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Starts to serve, on a free port. */
  WatchPage(WatchedCluster cluster) {
    this.cluster = cluster;
    try {
      this.server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new TrialFailure("cannot open a port for the page: " + e.getMessage(), e);
    }
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/troupe/");
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
      String path = exchange.getRequestURI().getRawPath();
      Matcher action = ACTION.matcher(path);
      if (!isFromOwnPage(exchange)) {
        answer(exchange, 403, TEXT, "Use the page at " + url());
      } else if (exchange.getRequestMethod().equals("POST")
          && action.matches()
          && WatchedCluster.NODES.contains(action.group(1))) {
        act(action.group(1), action.group(2));
        exchange.sendResponseHeaders(204, -1);
      } else if (exchange.getRequestMethod().equals("GET")) {
        get(exchange, path);
      } else {
        answer(exchange, 404, TEXT, "Not found");
      }
    }
  }

  /** Browsers name the origin of every POST. Any port will do, for a tunnel. */
  private static boolean isFromOwnPage(HttpExchange exchange) {
    String host = String.valueOf(exchange.getRequestHeaders().getFirst("Host"));
    String origin = exchange.getRequestHeaders().getFirst("Origin");
    return host.matches("(127\\.0\\.0\\.1|localhost):\\d+")
        && (origin == null || origin.equals("http://" + host));
  }

  private void act(String node, String action) {
    if (action.equals("kill")) {
      cluster.kill(node);
    } else {
      cluster.startNode(node);
    }
  }

  private void get(HttpExchange exchange, String path) throws IOException {
    if (path.equals("/demo/nodes")) {
      String running = new ObjectMapper().writeValueAsString(cluster.running());
      answer(exchange, 200, "application/json", running);
    } else if (path.equals("/demo/buttons.js")) {
      try (InputStream script = WatchPage.class.getResourceAsStream("buttons.js")) {
        String text = new String(Objects.requireNonNull(script).readAllBytes(), UTF_8);
        answer(exchange, 200, "text/javascript; charset=utf-8", text);
      }
    } else if (path.startsWith("/troupe/")) {
      passOn(exchange, path);
    } else {
      answer(exchange, 404, TEXT, "Not found. The page is at " + url());
    }
  }

  private void passOn(HttpExchange exchange, String path) throws IOException {
    String node = WatchedCluster.NODES.get(0);
    String query = exchange.getRequestURI().getRawQuery();
    URI target = cluster.management(node).resolve(query == null ? path : path + "?" + query);
    HttpResponse<InputStream> response;
    try {
      HttpRequest request = HttpRequest.newBuilder(target).timeout(ANSWER_TIMEOUT).build();
      response = client.send(request, BodyHandlers.ofInputStream());
    } catch (IOException down) {
      if (path.equals("/troupe/")) {
        cluster.startNode(node); // the page was loaded again, and has no button without its node
        exchange.getResponseHeaders().set("Refresh", "2");
      }
      answer(exchange, 502, TEXT, node + " does not answer yet.");
      return;
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
      return;
    }
    for (String name : PASSED_HEADERS) {
      response
          .headers()
          .firstValue(name)
          .ifPresent(it -> exchange.getResponseHeaders().set(name, it));
    }
    try (InputStream body = response.body()) {
      if (path.equals("/troupe/")) {
        String page = new String(body.readAllBytes(), UTF_8).replace("</head>", SCRIPT + "</head>");
        answer(exchange, response.statusCode(), "text/html; charset=utf-8", page);
      } else {
        exchange.sendResponseHeaders(response.statusCode(), 0);
        copyAtOnce(body, exchange.getResponseBody());
      }
    }
  }

  private static void copyAtOnce(InputStream from, OutputStream to) throws IOException {
    byte[] buffer = new byte[16 << 10];
    for (int length = from.read(buffer); length >= 0; length = from.read(buffer)) {
      to.write(buffer, 0, length);
      to.flush();
    }
  }

  private static void answer(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
