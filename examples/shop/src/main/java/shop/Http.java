package shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.LoggerFactory;

/** The JDK's HTTP server on loopback, with JSON. Put your own framework in its place. */
public final class Http implements AutoCloseable {
  public static final ObjectMapper JSON =
      new ObjectMapper()
          .registerModule(new JavaTimeModule())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);

  private static final int THREADS = 32;
  private static final int MAX_BODY_BYTES = 8 << 10;

  /** Answers a request, and may block. */
  public interface Routes {
    Response answer(Request request) throws Exception;
  }

  public record Request(String method, URI uri, Headers headers, byte[] body) {
    /** Returns the method and the path, such as {@code GET /api/items}. */
    public String route() {
      return method + " " + uri.getPath();
    }

    public Optional<String> header(String name) {
      return Optional.ofNullable(headers.getFirst(name));
    }

    public Optional<String> parameter(String name) {
      return Arrays.stream(Optional.ofNullable(uri.getRawQuery()).orElse("").split("&"))
          .filter(pair -> pair.startsWith(name + "="))
          .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), UTF_8))
          .findFirst();
    }

    public JsonNode json() throws IOException {
      return JSON.readTree(body);
    }
  }

  public record Response(int status, String type, byte[] body) {
    public static Response ok(Object value) throws IOException {
      return new Response(200, "application/json", JSON.writeValueAsBytes(value));
    }

    public static Response error(int status, String why) throws IOException {
      return new Response(status, "application/json", JSON.writeValueAsBytes(Map.of("error", why)));
    }
  }

  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private final HttpServer server;

  /**
   * @param port 0 for any
   */
  public Http(int port, Routes routes) throws IOException {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    server.setExecutor(threads);
    server.createContext("/", exchange -> serve(exchange, routes));
    server.start();
  }

  public URI uri() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
  }

  private static void serve(HttpExchange exchange, Routes routes) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
      Request request =
          new Request(
              exchange.getRequestMethod(),
              exchange.getRequestURI(),
              exchange.getRequestHeaders(),
              body);
      Response response = answer(request, routes);
      Headers headers = exchange.getResponseHeaders();
      headers.set("Content-Type", response.type());
      headers.set("Cache-Control", "no-store");
      headers.set("X-Content-Type-Options", "nosniff");
      headers.set("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'");
      if (response.status() == 503) {
        headers.set("Retry-After", "2");
      }
      exchange.sendResponseHeaders(response.status(), response.body().length);
      exchange.getResponseBody().write(response.body());
    }
  }

  /** The checks of Host and Content-Type keep the pages of other sites from using this server. */
  private static Response answer(Request request, Routes routes) throws IOException {
    if (!request.header("Host").orElse("").matches("(127\\.0\\.0\\.1|localhost)(:\\d+)?")) {
      return Response.error(403, "Use the host 127.0.0.1 or localhost.");
    } else if (request.body().length > MAX_BODY_BYTES) {
      return Response.error(413, "Send at most " + MAX_BODY_BYTES + " bytes.");
    } else if (request.method().equals("POST")
        && !request.header("Content-Type").orElse("").startsWith("application/json")) {
      return Response.error(415, "Send the header Content-Type: application/json.");
    }
    try {
      return routes.answer(request);
    } catch (JacksonException e) {
      return Response.error(400, "Send a JSON object.");
    } catch (IllegalArgumentException e) {
      return Response.error(400, String.valueOf(e.getMessage()));
    } catch (Exception e) {
      LoggerFactory.getLogger(Http.class).error("{} has failed", request.uri(), e);
      return Response.error(500, "The request has failed. See the log.");
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
