package io.troupe.app.http;

import io.troupe.app.kv.Key;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.apache.pekko.util.ByteString;

/** The routes of the demo node's own port. */
final class ApiRoutes {
  private static final String KEY = "/kv/{key?}";
  private static final String ACCOUNT = "/accounts/{account?}";

  private final Router router = new Router();

  /** The resources say what is wrong with an empty name, so the patterns let it pass. */
  ApiRoutes(KeyResource keys, NodeResource node, AccountResource accounts) {
    get(KEY, call -> keys.get(key(call), preconditions(call), MaxAge.of(call.request())));
    router.put(KEY, call -> keys.put(key(call), preconditions(call), body(call)));
    router.delete(KEY, call -> keys.delete(key(call), preconditions(call)));
    get(ACCOUNT, call -> accounts.balance(account(call)));
    get(ACCOUNT + "/history", call -> accounts.history(account(call)));
    router.put(
        ACCOUNT + "/deposits/{id?}",
        call -> accounts.deposit(account(call), call.segment("id"), query(call)));
    router.put(
        ACCOUNT + "/transfers/{id?}",
        call -> accounts.transfer(account(call), call.segment("id"), query(call)));
    get("/status", call -> node.status());
    get("/digest", call -> node.digest());
  }

  /**
   * On this port, {@link #accessOf} decides who may call a route. The router's answer is unused.
   */
  private void get(String pattern, Function<Call, CompletionStage<HttpResponse>> handler) {
    router.get(pattern, Access.DATA, handler);
  }

  /**
   * Returns who may make a request. A request that is not known to be harmless needs credentials,
   * also if it has no route.
   */
  static Access accessOf(HttpRequest request) {
    String path = request.getUri().getPathString();
    if (path.startsWith("/kv/") || path.startsWith("/accounts/")) {
      return Access.APPLICATION;
    } else if (!request.method().name().equals("GET") && !request.method().name().equals("HEAD")) {
      return Access.CHANGE;
    }
    return path.matches("/(status|digest)") ? Access.OPEN : Access.DATA;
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
    return router
        .find(request.method().name(), path)
        .map(match -> match.handler().apply(request))
        .orElseGet(() -> noSuchPath(request));
  }

  private static Key key(Call call) {
    return new Key(call.segment("key"));
  }

  private static Preconditions preconditions(Call call) {
    return Preconditions.of(call.request());
  }

  private static ByteString body(Call call) {
    return ((HttpEntity.Strict) call.request().entity()).getData();
  }

  private static String account(Call call) {
    return call.segment("account");
  }

  private static Query query(Call call) {
    return call.request().getUri().query();
  }

  private static CompletionStage<HttpResponse> noSuchPath(HttpRequest request) {
    return new Problem(
            404,
            "No such path",
            request.getUri().path()
                + " is not served here: try /accounts/{account}, /accounts/{account}/history,"
                + " /kv/{key} (with / in a key as %2F), /status, /digest or /troupe/status.")
        .toStage();
  }
}
