package io.troupe.cli.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * A request to a node.
 *
 * @param path begins with a slash; encoded, with its query
 * @param body JSON, or empty
 */
public record Request(String method, String path, String body) {
  /** The path below which the management port has its routes. */
  public static final String ROOT = "/troupe";

  public static Request get(String route) {
    return new Request("GET", ROOT + route, "");
  }

  public static Request put(String route) {
    return new Request("PUT", ROOT + route, "");
  }

  public static Request post(String route) {
    return new Request("POST", ROOT + route, "");
  }

  public static Request post(String route, Map<String, ?> body) {
    return new Request("POST", ROOT + route, new ObjectMapper().valueToTree(body).toString());
  }

  /** Encodes a segment of a path, or a value in a query. */
  public static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  boolean isChange() {
    return !method.equals("GET");
  }
}
