package io.troupe.app.cli;

import io.troupe.cli.client.Request;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the route of the demo's own API that does the same as one of the management port. */
final class DemoRoutes {
  private static final Pattern CHANGE_OF_NODE = Pattern.compile("/nodes/([^/]*)/(drain|admit)");

  private DemoRoutes() {}

  static Optional<Request> of(Request request) {
    String route = request.path().substring(Request.ROOT.length());
    Matcher change = CHANGE_OF_NODE.matcher(route);
    if (route.startsWith("/groups")) {
      return Optional.of(new Request(request.method(), route, ""));
    } else if (route.equals("/status")) {
      return Optional.of(new Request("GET", "/shards", ""));
    } else if (change.matches()) {
      String path = "/shards/" + change.group(2) + "/" + change.group(1);
      return Optional.of(new Request("PUT", path, ""));
    }
    return Optional.empty();
  }
}
