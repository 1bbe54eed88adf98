package io.troupe.demo.recording;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.troupe.cli.console.Table;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a recording as lines of JSON. The first line says what runs, the last one how it ended.
 * Between them is a line for each event, in the order of time. Nothing is left out.
 */
public final class RecordingJson {
  private static final ObjectMapper JSON = new ObjectMapper();

  private RecordingJson() {}

  /**
   * Returns the lines of version 2, each also with the fields of version 1 whose names are free.
   */
  public static List<String> of(Recording recording) {
    List<String> lines = new ArrayList<>();
    lines.add(merged(begin(recording), VersionOneFields.ofBegin(recording)));
    recording
        .events()
        .forEach(event -> lines.add(merged(JSON.valueToTree(event), VersionOneFields.of(event))));
    lines.add(
        merged(
            end(JSON.createObjectNode().put("event", "End"), recording), VersionOneFields.ofEnd()));
    return lines;
  }

  /**
   * Returns the lines of version 1, in which {@code what} is always the kind of a line, and {@code
   * text} is a string.
   */
  public static List<String> ofVersionOne(Recording recording) {
    List<String> lines = new ArrayList<>();
    lines.add(VersionOneFields.ofBegin(recording).toString());
    recording.events().forEach(event -> lines.add(VersionOneFields.of(event).toString()));
    lines.add(end(VersionOneFields.ofEnd(), recording).toString());
    return lines;
  }

  private static String merged(ObjectNode line, ObjectNode more) {
    more.properties().forEach(field -> line.putIfAbsent(field.getKey(), field.getValue()));
    return line.toString();
  }

  private static ObjectNode begin(Recording recording) {
    ObjectNode json =
        JSON.createObjectNode()
            .put("event", "Begin")
            .put("title", recording.title())
            .put("command", recording.command())
            .put("conditions", recording.conditions());
    recording.participants().forEach(json.putArray("participants")::add);
    return json;
  }

  private static ObjectNode end(ObjectNode json, Recording recording) {
    json.put("good", recording.good()).put("verdict", recording.verdict());
    ArrayNode tables = json.putArray("tables");
    for (Table table : recording.results()) {
      ArrayNode rows = tables.addObject().put("title", table.title()).putArray("rows");
      for (List<Table.Cell> row : table.rows()) {
        ObjectNode cells = rows.addObject();
        for (int i = 0; i < row.size(); i++) {
          cells.put(table.heads().get(i), row.get(i).toString());
        }
      }
    }
    return json;
  }
}
