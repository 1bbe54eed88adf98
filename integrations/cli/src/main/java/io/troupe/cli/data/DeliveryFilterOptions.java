package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose stuck sends, timers and calls. */
final class DeliveryFilterOptions {
  /** The most that a node gives in one page. */
  static final int MAX_LIMIT = 250;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description =
          "Only outbox messages to entities of this type, and those entities' timers and calls.")
  private @Nullable String type;

  @Option(
      names = "--receiver",
      paramLabel = "TYPE|ID",
      description = "Only outbox messages to this entity, and its timers and calls.")
  private @Nullable String receiver;

  @Option(
      names = "--sender",
      paramLabel = "TYPE|ID",
      description = "Only outbox messages from this entity, and its timers and calls.")
  private @Nullable String sender;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description = "Only this kind: send, timer or call.")
  private @Nullable String kind;

  @Option(names = "--call", paramLabel = "NAME", description = "Only the calls with this name.")
  private @Nullable String call;

  @Option(
      names = "--cause",
      paramLabel = "TEXT",
      description = "Only those whose last failure contains this text.")
  private @Nullable String cause;

  /** Narrows the choice to calls. */
  void onlyCalls() throws CommandFailure {
    if (kind != null && !kind.equals("call")) {
      throw CommandFailure.usage("this command is for calls: name their kind with --call");
    }
    kind = "call";
  }

  boolean isEmpty() throws CommandFailure {
    return query().isEmpty();
  }

  /** Returns a page. */
  JsonNode read(NodeClient client, String route, Optional<String> from, int limit)
      throws CommandFailure {
    String choice = query() + from.map(place -> "&from=" + Request.encoded(place)).orElse("");
    return client.send(Request.get(route + "?limit=" + limit + choice));
  }

  private String query() throws CommandFailure {
    if (kind != null && !kind.equals("send") && !kind.equals("timer") && !kind.equals("call")) {
      throw CommandFailure.usage("--kind is send, timer or call");
    } else if (type != null && type.contains("|")) {
      throw CommandFailure.usage("--type takes no id: name one entity with --receiver");
    } else if (lacksType(receiver) || lacksType(sender)) {
      throw CommandFailure.usage("give --receiver and --sender as 'TYPE|ID'");
    }
    return parameter("type", type)
        + parameter("receiver", receiver)
        + parameter("sender", sender)
        + parameter("kind", kind)
        + parameter("call", call)
        + parameter("cause", cause);
  }

  private static boolean lacksType(@Nullable String entity) {
    return entity != null && entity.indexOf('|') < 1;
  }

  /** An empty value, as from a variable that is not set, must not widen the choice. */
  private static String parameter(String name, @Nullable String value) throws CommandFailure {
    if (value == null) {
      return "";
    } else if (value.isEmpty()) {
      throw CommandFailure.usage("--" + name + " is empty: give a value, or leave the option out");
    }
    return "&" + name + "=" + Request.encoded(Arguments.decoded(value));
  }
}
