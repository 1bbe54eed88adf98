package io.troupe.management.spi;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * The table of routes. Thread-safe.
 *
 * <p>A pattern is a path such as {@code /troupe/nodes/{node}/drain}; a name in braces matches one
 * segment, and a final slash counts. A name that ends with a question mark, such as {@code {key?}},
 * also matches an empty segment. The first route that matches answers. Its handler runs after the
 * guard has let the request in, and must not block.
 */
public final class Router {
  private final List<Entry> entries = new CopyOnWriteArrayList<>();

  private record Entry(
      String method,
      List<String> pattern,
      Access access,
      Function<Call, CompletionStage<HttpResponse>> handler) {
    Route route() {
      return new Route(method, "/" + String.join("/", pattern), access);
    }
  }

  /** One row of the table. */
  public record Route(String method, String pattern, Access access) {}

  /**
   * The handler of a request, and who may call it.
   *
   * @param pattern of the route; empty if the request has none in a router
   * @param segments see {@link Call#segments}
   */
  public record Match(
      Access access,
      Function<HttpRequest, CompletionStage<HttpResponse>> handler,
      Optional<String> pattern,
      Map<String, String> segments) {
    public Match(Access access, Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
      this(access, handler, Optional.empty(), Map.of());
    }
  }

  /** Returns all routes, in their order. */
  public List<Route> routes() {
    return entries.stream().map(Entry::route).toList();
  }

  /** Adds a route for GET and HEAD. */
  public void get(
      String pattern, Access access, Function<Call, CompletionStage<HttpResponse>> handler) {
    entries.add(new Entry("GET", segments(pattern), access, handler));
  }

  /** Adds a route for POST, which counts as a change. */
  public void post(String pattern, Function<Call, CompletionStage<HttpResponse>> handler) {
    entries.add(new Entry("POST", segments(pattern), Access.CHANGE, handler));
  }

  /** Adds a route for POST that only reads users' data, but whose arguments need a body. */
  public void postToRead(String pattern, Function<Call, CompletionStage<HttpResponse>> handler) {
    entries.add(new Entry("POST", segments(pattern), Access.DATA, handler));
  }

  /** Adds a route for PUT, which counts as a change. */
  public void put(String pattern, Function<Call, CompletionStage<HttpResponse>> handler) {
    entries.add(new Entry("PUT", segments(pattern), Access.CHANGE, handler));
  }

  /** Adds a route for DELETE, which counts as a change. */
  public void delete(String pattern, Function<Call, CompletionStage<HttpResponse>> handler) {
    entries.add(new Entry("DELETE", segments(pattern), Access.CHANGE, handler));
  }

  /**
   * Finds the route of a request. If only the method is wrong, the match answers 405.
   *
   * @param path its decoded segments; the last is empty after a final slash
   */
  public Optional<Match> find(String method, List<String> path) {
    List<Entry> atPath = entries.stream().filter(entry -> matches(entry, path)).toList();
    for (Entry entry : atPath) {
      if (entry.method().equals(method.equals("HEAD") ? "GET" : method)) {
        Map<String, String> named = named(entry, path);
        return Optional.of(
            new Match(
                entry.access(),
                request -> entry.handler().apply(new Call(request, named)),
                Optional.of(entry.route().pattern()),
                named));
      }
    }
    if (atPath.isEmpty()) {
      return Optional.empty();
    }
    String allowed =
        atPath.stream()
            .map(entry -> entry.method().equals("GET") ? "GET, HEAD" : entry.method())
            .distinct()
            .collect(Collectors.joining(", "));
    HttpResponse refusal = Problem.methodNotAllowed(method, allowed);
    return Optional.of(
        new Match(Access.OPEN, request -> CompletableFuture.completedStage(refusal)));
  }

  private static List<String> segments(String pattern) {
    return List.of(pattern.substring(1).split("/", -1));
  }

  private static boolean matches(Entry entry, List<String> path) {
    if (entry.pattern().size() != path.size()) {
      return false;
    }
    for (int i = 0; i < path.size(); i++) {
      String expected = entry.pattern().get(i);
      boolean fitsName = !path.get(i).isEmpty() || expected.endsWith("?}");
      if (!(expected.startsWith("{") ? fitsName : expected.equals(path.get(i)))) {
        return false;
      }
    }
    return true;
  }

  private static Map<String, String> named(Entry entry, List<String> path) {
    Map<String, String> named = new HashMap<>();
    for (int i = 0; i < path.size(); i++) {
      String expected = entry.pattern().get(i);
      if (expected.startsWith("{")) {
        named.put(
            expected.substring(1, expected.length() - (expected.endsWith("?}") ? 2 : 1)),
            path.get(i));
      }
    }
    return named;
  }
}
