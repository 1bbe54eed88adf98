package shop.local;

import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import shop.Http;
import shop.Http.Request;
import shop.Http.Response;

/** Three nodes in JVMs of their own, and a server with the page and all that surrounds them. */
public final class LocalShop implements AutoCloseable {
  /** Longer than a node's own timeout. */
  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  private static final int SHOWN_ROWS = 5;

  private final HttpClient client =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();
  private final AtomicInteger turn = new AtomicInteger();
  private final Provider provider = new Provider();
  private final Warehouse warehouse = new Warehouse();
  private final Http server;
  private volatile List<NodeProcess> nodes = List.of();

  /**
   * @param port of the page; 0 for any
   * @param options of the nodes' JVMs
   */
  public LocalShop(Path directory, int port, String... options) throws IOException {
    server = new Http(port, this::answer);
    List<String> all = new ArrayList<>(List.of(options));
    all.add("-Dshop.provider=" + uri().resolve("provider"));
    all.add("-Dshop.web-hook=" + uri().resolve("warehouse/orders"));
    nodes = NodeProcess.three(directory, all);
    nodes.forEach(NodeProcess::start);
  }

  public static void main(String[] args) throws IOException {
    Path directory = Path.of("target", "data"); // with an absolute path, nodes are servers
    int port = Integer.getInteger("shop.port", 8080);
    try {
      LocalShop shop = new LocalShop(directory, port);
      Runtime.getRuntime().addShutdownHook(new Thread(shop::close));
      System.out.println("The shop opens at " + shop.uri() + " (Ctrl-C ends it).");
      shop.nodes()
          .forEach(
              it -> System.out.println("The dashboard of " + it.name() + ": " + it.dashboard()));
      System.out.println("Its data and logs are in " + directory.toAbsolutePath() + ".");
    } catch (BindException taken) {
      System.err.println("Port " + port + " is in use. Name another with -Dshop.port=...");
      System.exit(1);
    }
  }

  public URI uri() {
    return server.uri();
  }

  public List<NodeProcess> nodes() {
    return nodes;
  }

  public Provider provider() {
    return provider;
  }

  public Warehouse warehouse() {
    return warehouse;
  }

  private Response answer(Request request) throws IOException, InterruptedException {
    if (request.uri().getPath().startsWith("/api/")) {
      return forward(request);
    }
    for (NodeProcess node : nodes) {
      if (request.route().equals("POST /nodes/" + node.name() + "/kill")) {
        node.kill();
        return status();
      } else if (request.route().equals("POST /nodes/" + node.name() + "/start")) {
        node.start();
        return status();
      }
    }
    return switch (request.route()) {
      case "GET /" -> file("index.html", "text/html");
      case "GET /shop.css" -> file("shop.css", "text/css");
      case "GET /shop.js" -> file("shop.js", "text/javascript");
      case "GET /products.svg" -> file("products.svg", "image/svg+xml");
      case "GET /status" -> status();
      case "POST /provider/charges", "POST /provider/refunds" -> provider.answer(request);
      case "POST /provider/broken" -> setBroken(provider, request);
      case "POST /warehouse/orders" -> warehouse.answer(request);
      case "POST /warehouse/broken" -> setBroken(warehouse, request);
      default -> Response.error(404, "There is no such page.");
    };
  }

  /** Gives a request to the next node that answers. Its key makes that safe. */
  private Response forward(Request request) throws IOException, InterruptedException {
    String query = request.uri().getRawQuery();
    String target = request.uri().getRawPath() + (query == null ? "" : "?" + query);
    int first = turn.getAndIncrement();
    for (int i = 0; i < nodes.size(); i++) {
      URI node = nodes.get(Math.floorMod(first + i, nodes.size())).api();
      HttpRequest.Builder copy =
          HttpRequest.newBuilder(node.resolve(target))
              .timeout(TIMEOUT)
              .header("Content-Type", "application/json")
              .method(request.method(), BodyPublishers.ofByteArray(request.body()));
      request.header("Idempotency-Key").ifPresent(key -> copy.header("Idempotency-Key", key));
      try {
        HttpResponse<byte[]> answer = client.send(copy.build(), BodyHandlers.ofByteArray());
        return new Response(answer.statusCode(), "application/json", answer.body());
      } catch (IOException silent) {
        // The next node gets it.
      }
    }
    return Response.error(503, "No node answers. Repeat the request with the same key.");
  }

  private Response setBroken(OtherSystem system, Request request) throws IOException {
    system.setBroken(request.json().path("broken").asBoolean());
    return status();
  }

  private Response status() throws IOException {
    return Response.ok(
        Map.of(
            "nodes",
                nodes.stream()
                    .map(it ->
                        Map.of("name", it.name(), "state", state(it), "dashboard", it.dashboard()))
                    .toList(),
            "provider", statusOf(provider, provider.charges()),
            "warehouse", statusOf(warehouse, warehouse.orders())));
  }

  private static Map<String, ?> statusOf(OtherSystem system, List<?> work) {
    return Map.of(
        "broken", system.isBroken(),
        "requests", system.requests(),
        "count", work.size(),
        "latest", work.stream().limit(SHOWN_ROWS).toList());
  }

  /** Returns "killed", "starting" or "up". A node listens once the store has answered it. */
  public static String state(NodeProcess node) {
    if (node.isKilled()) {
      return "killed";
    }
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(node.api().getHost(), node.api().getPort()), 500);
      return "up";
    } catch (IOException notYet) {
      return "starting";
    }
  }

  private static Response file(String name, String type) throws IOException {
    try (InputStream in = LocalShop.class.getResourceAsStream("/page/" + name)) {
      return new Response(200, type + "; charset=utf-8", in.readAllBytes());
    }
  }

  @Override
  public void close() {
    server.close();
    nodes.forEach(NodeProcess::kill);
  }
}
