package io.troupe.app.http;

import io.troupe.app.kv.Key;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;

/** Finds the resource and the method that answer a request, whose body is in memory. */
final class HttpRouter {
  private static final String KEY_METHODS = "GET, HEAD, PUT, DELETE";
  private static final String GET_METHODS = "GET, HEAD";

  private final KeyResource keys;
  private final NodeResource node;
  private final AccountResource accounts;
  private final ManagementPaths management;

  HttpRouter(
      KeyResource keys, NodeResource node, AccountResource accounts, ManagementPaths management) {
    this.keys = keys;
    this.node = node;
    this.accounts = accounts;
    this.management = management;
  }

  /** Whatever is not known to be harmless needs credentials. */
  static Access accessOf(HttpRequest request) {
    String path = request.getUri().getPathString();
    if (path.startsWith("/kv/") || path.startsWith("/accounts/")) {
      return Access.APPLICATION;
    } else if (!request.method().name().equals("GET") && !request.method().name().equals("HEAD")) {
      return Access.CHANGE;
    }
    return path.matches("/(status|digest|shards|groups(/[^/]+)?)") ? Access.OPEN : Access.DATA;
  }

  CompletionStage<HttpResponse> handle(HttpRequest request) {
    try {
      return route(request);
    } catch (IllegalArgumentException e) {
      return Problem.badRequest(String.valueOf(e.getMessage())).toStage();
    }
  }

  private CompletionStage<HttpResponse> route(HttpRequest request) {
    List<String> path = new ArrayList<>();
    request.getUri().pathSegments().forEach(path::add);
    if (request.getUri().asScala().path().endsWithSlash()) {
      path.add("");
    }
    if (path.size() == 2 && path.get(0).equals("kv")) {
      return key(new Key(path.get(1)), request);
    } else if (path.size() >= 2 && path.get(0).equals("accounts")) {
      return account(path.subList(1, path.size()), request);
    } else if (!path.isEmpty() && path.get(0).equals("groups")) {
      return management.groups(request);
    } else if (!path.isEmpty() && path.get(0).equals("shards")) {
      return shard(path.subList(1, path.size()), request);
    } else if (path.size() == 1 && path.get(0).equals("status")) {
      return get(request, node::status);
    } else if (path.size() == 1 && path.get(0).equals("digest")) {
      return get(request, node::digest);
    }
    return noSuchPath(request);
  }

  private CompletionStage<HttpResponse> key(Key key, HttpRequest request) {
    Preconditions preconditions = Preconditions.of(request);
    return switch (request.method().name()) {
      case "GET" -> keys.get(key, preconditions, MaxAge.of(request));
      case "PUT" -> {
        preconditions.forWrite();
        yield keys.put(key, preconditions, ((HttpEntity.Strict) request.entity()).getData());
      }
      case "DELETE" -> keys.delete(key, preconditions);
      default -> methodNotAllowed(request, KEY_METHODS);
    };
  }

  /**
   * @param path behind {@code /accounts/}
   */
  private CompletionStage<HttpResponse> account(List<String> path, HttpRequest request) {
    Query query = request.getUri().query();
    String account = path.get(0);
    String what = path.size() == 1 ? "" : path.get(1);
    if (path.size() == 1) {
      return get(request, () -> accounts.balance(account));
    } else if (path.size() == 2 && what.equals("history")) {
      return get(request, () -> accounts.history(account));
    } else if (path.size() == 3 && what.equals("deposits")) {
      return put(request, () -> accounts.deposit(account, path.get(2), query));
    } else if (path.size() == 3 && what.equals("transfers")) {
      return put(request, () -> accounts.transfer(account, path.get(2), query));
    }
    return noSuchPath(request);
  }

  /**
   * @param path behind {@code /shards/}
   */
  private CompletionStage<HttpResponse> shard(List<String> path, HttpRequest request) {
    if (path.isEmpty()) {
      return get(request, () -> management.shards(request));
    } else if (path.size() == 2 && List.of("drain", "admit").contains(path.get(0))) {
      return put(request, () -> management.change(request));
    }
    return noSuchPath(request);
  }

  private CompletionStage<HttpResponse> put(
      HttpRequest request, Supplier<CompletionStage<HttpResponse>> put) {
    if (!request.method().name().equals("PUT")) {
      return methodNotAllowed(request, "PUT");
    }
    return put.get();
  }

  private CompletionStage<HttpResponse> get(
      HttpRequest request, Supplier<CompletionStage<HttpResponse>> get) {
    if (!request.method().name().equals("GET")) {
      return methodNotAllowed(request, GET_METHODS);
    }
    return get.get();
  }

  private static CompletionStage<HttpResponse> methodNotAllowed(
      HttpRequest request, String allowed) {
    return CompletableFuture.completedStage(
        Problem.methodNotAllowed(request.method().name(), allowed));
  }

  private static CompletionStage<HttpResponse> noSuchPath(HttpRequest request) {
    return new Problem(
            404,
            "No such path",
            request.getUri().path()
                + " is not served here: try /accounts/{account}, /accounts/{account}/history,"
                + " /kv/{key} (with / in a key as %2F), /groups, /groups/{name}, /status or"
                + " /digest.")
        .toStage();
  }
}
