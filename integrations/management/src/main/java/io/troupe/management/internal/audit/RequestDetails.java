package io.troupe.management.internal.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.troupe.management.spi.Router;
import io.troupe.sharding.spi.Order;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.Query;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;

/**
 * Chooses what the audit trail keeps of a request's path, query and body. A field that is not
 * listed here is left out, so that a new route cannot put an id or a payload into the log by
 * mistake.
 */
final class RequestDetails {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** These name parts of the cluster or of the application, and no user. */
  private static final List<String> CLEAR =
      List.of(
          "type",
          "node",
          "name",
          "key",
          "view",
          "number",
          "kind",
          "call",
          "all",
          "pauseCalls",
          "allowCalls",
          "offset",
          "ranges",
          "voters",
          "renewed",
          "alone",
          "to",
          "replicas");

  /** A file may be named after a user, and the key of a view may be a user's name. */
  private static final List<String> PRIVATE =
      List.of(
          "target",
          "source",
          "prefix",
          "key-begins",
          "key-from",
          "key-to",
          "receiver",
          "sender",
          "cause");

  private static final Pattern ADDRESSES = Pattern.compile("[0-9a-fA-F.:, ]{1,200}");
  private static final Pattern FIRST_SEGMENT = Pattern.compile("(/[a-z-]{1,32})(/.*)?");

  private RequestDetails() {}

  /** Names the route alone. Of a path that is not Troupe's, any later segment may be an id. */
  static Order routeOf(HttpRequest request, Router.Match match) {
    Matcher path = FIRST_SEGMENT.matcher(request.getUri().getPathString());
    String route = match.pattern().orElseGet(() -> (path.matches() ? path.group(1) : "/") + "*");
    Order order = Order.of(request.method().name() + " " + route, "");
    return request
        .getHeader("X-Forwarded-For")
        .map(HttpHeader::value)
        .filter(ADDRESSES.asMatchPredicate())
        .map(addresses -> order.with("forwardedFor", addresses))
        .orElse(order);
  }

  /** Names the route, its arguments and its entities. */
  static Order of(HttpRequest request, Router.Match match) {
    Order order = routeOf(request, match);
    if (match.pattern().isEmpty()) {
      return order.withPrivate("path", request.getUri().getPathString());
    }
    ObjectNode fields = fieldsOf(request);
    order =
        order
            .entities(entitiesIn(fields))
            .entities(fields.path("deliveries").findValuesAsText("persistenceId"));
    match.segments().forEach(fields::put);
    for (String name :
        Stream.concat(CLEAR.stream(), PRIVATE.stream()).filter(fields::hasNonNull).toList()) {
      String value = fields.path(name).asText();
      order = CLEAR.contains(name) ? order.withName(name, value) : order.withPrivate(name, value);
    }
    return order;
  }

  /** Returns a missing node for a body that is not JSON. */
  static JsonNode jsonOf(HttpEntity entity) {
    try {
      return entity instanceof HttpEntity.Strict whole
          ? MAPPER.readTree(whole.getData().toArray())
          : MAPPER.missingNode();
    } catch (IOException notJson) {
      return MAPPER.missingNode();
    }
  }

  /**
   * Reads as the handlers do, so that a caller cannot show the audit trail one entity and the
   * handler another: a POST has its arguments in the body, and any other request in the query.
   */
  private static ObjectNode fieldsOf(HttpRequest request) {
    ObjectNode fields = MAPPER.createObjectNode();
    if (request.method().name().equals("POST")) {
      return jsonOf(request.entity()) instanceof ObjectNode body ? body : fields;
    }
    try {
      Query query = request.getUri().query();
      query.toMap().keySet().forEach(name -> fields.put(name, query.getOrElse(name, "")));
      return fields;
    } catch (IllegalUriException malformed) {
      return fields;
    }
  }

  private static List<String> entitiesIn(ObjectNode fields) {
    String type = fields.path("type").asText("");
    return Stream.concat(
            texts(fields, "ids", "id").map(id -> type.isEmpty() ? id : type + "|" + id),
            texts(fields, "persistenceIds", "persistence-id", "persistenceId"))
        .toList();
  }

  private static Stream<String> texts(ObjectNode fields, String list, String... singles) {
    return Stream.concat(
            Stream.of(singles).map(fields::path),
            StreamSupport.stream(fields.path(list).spliterator(), false))
        .map(value -> value.asText(""))
        .filter(text -> !text.isEmpty());
  }
}
