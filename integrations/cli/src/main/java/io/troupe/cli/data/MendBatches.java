package io.troupe.cli.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.troupe.cli.client.Job;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Plans and mends any number of entities, as many in each job as one request holds. */
final class MendBatches {
  private static final int MAX_IDS = 1_000;

  /** The default of {@code troupe.management.max-body-bytes} leaves room for the other fields. */
  private static final int MAX_BYTES = 60 << 10;

  /** A version in JSON, and the commas after it and after its id. */
  private static final int VERSION_BYTES = 20;

  /** With more ids, the reasons for leaving them unchanged would hide the plan. */
  private static final int MAX_IDS_WITH_REASONS = 20;

  private final String type;
  private final Map<String, Object> mend;
  private final boolean isEvenIfWritten;
  private final List<String> ids;
  private final Printer out;

  /** For each batch that is not mended yet, the versions by id. */
  private final List<Map<String, String>> plans = new ArrayList<>();

  private NodeClient client;
  private int next;
  private int mended;
  private int unchanged;
  private int refused;

  /**
   * @param mend the fields of each request, without ids and versions
   */
  MendBatches(
      NodeClient client,
      String type,
      Map<String, Object> mend,
      boolean isEvenIfWritten,
      List<String> ids,
      Printer out) {
    this.client = client;
    this.type = type;
    this.mend = mend;
    this.isEvenIfWritten = isEvenIfWritten;
    this.ids = ids;
    this.out = out;
  }

  /** Shows the plan of the next batch. Returns false if there was none. */
  boolean planNext() throws CommandFailure {
    int from = next;
    for (int bytes = 0; next < ids.size() && next - from < MAX_IDS; next++) {
      bytes += TextNode.valueOf(ids.get(next)).toString().getBytes(UTF_8).length + VERSION_BYTES;
      if (bytes > MAX_BYTES && next > from) {
        break;
      }
    }
    if (next == from) {
      return false;
    }
    Map<String, String> versions = new LinkedHashMap<>();
    for (JsonNode change :
        run("/mend/plan", Map.of("ids", ids.subList(from, next))).path("changes")) {
      versions.put(change.path("id").asText(), change.path("version").asText());
      out.line(nameOf(change.path("id").asText()));
      out.line("  before  " + change.path("before").asText());
      out.line("  after   " + change.path("after").asText());
      Json.texts(change.path("notes")).forEach(note -> out.line("  note    " + note));
    }
    if (!versions.isEmpty()) {
      plans.add(versions);
    }
    return true;
  }

  int planned() {
    return plans.stream().mapToInt(Map::size).sum();
  }

  void mendPlanned() throws CommandFailure {
    for (Map<String, String> versions : plans) {
      Map<String, Object> fields =
          Map.of(
              "ids",
              versions.keySet(),
              "versions",
              versions.values(),
              "evenIfWritten",
              isEvenIfWritten);
      mended += run("/mend", fields).path("mended").size();
    }
    plans.clear();
  }

  /** Prints the counts, and fails if an entity was refused. */
  void end(boolean isPlan) throws CommandFailure {
    String counts =
        "%s, %d unchanged, %d refused"
            .formatted(
                isPlan ? planned() + " to repair" : mended + " repaired", unchanged, refused);
    if (refused > 0) {
      throw new CommandFailure(ExitCode.NO, counts);
    }
    out.line(counts);
  }

  private JsonNode run(String route, Map<String, Object> entities) throws CommandFailure {
    Map<String, Object> body = new HashMap<>(mend);
    body.putAll(entities);
    JsonNode result;
    try {
      Job job = Job.start(client, Request.post(route, body));
      client = client.pinned(); // another node may run another release, and compute other states
      result = job.await(out);
    } catch (CommandFailure e) {
      throw mended == 0
          ? e
          : new CommandFailure(
              ExitCode.UNKNOWN,
              "at least %d entities are repaired; repeat the command for the others: %s"
                  .formatted(mended, e.getMessage()));
    }
    out.endProgress();
    if (result.has("expired")) {
      throw new CommandFailure(
          ExitCode.UNKNOWN,
          "the node has dropped the result before this command has read it: repeat the command");
    }
    unchanged += result.path("unchanged").size();
    refused += result.path("refused").size();
    if (ids.size() <= MAX_IDS_WITH_REASONS) {
      result
          .path("unchanged")
          .properties()
          .forEach(
              it -> out.line(nameOf(it.getKey()) + " is unchanged: " + it.getValue().asText()));
    }
    result
        .path("refused")
        .properties()
        .forEach(it -> out.warning(nameOf(it.getKey()) + " is refused: " + it.getValue().asText()));
    return result;
  }

  private String nameOf(String id) {
    return "%s '%s'".formatted(type, id);
  }
}
