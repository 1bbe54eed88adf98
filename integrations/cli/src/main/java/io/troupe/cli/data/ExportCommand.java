package io.troupe.cli.data;

import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe export FILE}. */
@Command(
    name = "export",
    mixinStandardHelpOptions = true,
    description = {
      "Write all data, or that of a type, an entity or a prefix of persistence ids, as JSON Lines.",
      "",
      "With --tables, exits with 1 if the tables have gaps."
    })
public final class ExportCommand extends JobCommand {
  @Parameters(
      paramLabel = "FILE",
      description =
          "A new file, or for --tables a new directory: an absolute path on the node that is"
              + " asked.")
  private String target = "";

  @Option(names = "--type", paramLabel = "TYPE", description = "Only entities of this type.")
  private @Nullable String type;

  @Option(names = "--entity", paramLabel = "ID", description = "Only this entity of that type.")
  private @Nullable String id;

  @Option(
      names = "--persistence-id",
      paramLabel = "ID",
      description = "Only this persistence id, which need not be TYPE|ID.")
  private @Nullable String persistenceId;

  @Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description = "Only the persistence ids that begin with this text, such as Account-.")
  private @Nullable String prefix;

  @Option(
      names = "--tables",
      description =
          "Write the events and the present states of each type as plain JSON, for SQL tools."
              + " Tables cannot be imported.")
  private boolean isTables;

  @Override
  Request request() throws CommandFailure {
    Map<String, Object> body = new HashMap<>(Map.of("target", Arguments.onNode(target)));
    if (isTables) {
      body.put("tables", true);
    }
    if (Stream.of(type, persistenceId, prefix).filter(Objects::nonNull).count() > 1) {
      throw CommandFailure.usage("give only one of --type, --persistence-id and --prefix");
    } else if (persistenceId != null) {
      body.put("persistenceId", Arguments.decoded(persistenceId));
    } else if (prefix != null) {
      body.put("prefix", Arguments.decoded(prefix));
    } else if (type != null) {
      body.put("type", Arguments.decoded(type));
    }
    if (id != null && type == null) {
      throw CommandFailure.usage("--entity needs the entity's type: add --type");
    } else if (id != null) {
      body.put("id", Arguments.decoded(id));
    }
    return Request.post("/export", body);
  }

  @Override
  String summary() {
    return "exported to " + target;
  }
}
