package io.troupe.mover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lists the events, the newest snapshots and the states of a store, without any serializer. A key
 * begins with the persistence id. A value has serializer id, manifest and bytes, also of metadata.
 */
final class StoredBytes {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ALL_ROWS =
      """
      select 'event', persistence_id, sequence_number, event_ser_id, event_ser_manifest,
        event_payload, meta_ser_id, meta_ser_manifest, meta_payload from event_journal where not deleted
      union all select 'snapshot', persistence_id, sequence_number, snapshot_ser_id, snapshot_ser_manifest,
        snapshot_payload, meta_ser_id, meta_ser_manifest, meta_payload from snapshot
      union all select 'state', persistence_id, revision, state_serial_id, state_serial_manifest,
        state_payload, null, null, null from durable_state
      """;

  private final Map<String, String> values = new TreeMap<>();
  private final Map<String, Long> numbers = new TreeMap<>();

  private StoredBytes() {}

  private void add(String kind, String id, long number, String objects) {
    String key = id + " " + kind + (kind.equals("event") ? " " + number : "");
    if (numbers.merge(key, number, Math::max) == number) {
      values.put(key, number + objects);
    }
  }

  private static String object(int serializer, String manifest, byte[] bytes) {
    return bytes == null
        ? ""
        : " %s/%s/%s"
            .formatted(
                serializer, manifest == null ? "" : manifest, HexFormat.of().formatHex(bytes));
  }

  static Map<String, String> ofTables(Connection connection) throws SQLException {
    StoredBytes all = new StoredBytes();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(ALL_ROWS)) {
      while (row.next()) {
        all.add(
            row.getString(1),
            row.getString(2),
            row.getLong(3),
            object(row.getInt(4), row.getString(5), row.getBytes(6))
                + object(row.getInt(7), row.getString(8), row.getBytes(9)));
      }
    }
    return all.values;
  }

  static Map<String, String> ofExport(Path file) throws IOException {
    StoredBytes all = new StoredBytes();
    for (String text : Files.readAllLines(file)) {
      JsonNode line = JSON.readTree(text);
      if (line.has("payload")) {
        all.add(
            line.get("kind").asText(),
            line.get("id").asText(),
            line.path(line.has("revision") ? "revision" : "sequenceNr").asLong(),
            object(line.get("payload"))
                + (line.has("metadata") ? object(line.get("metadata")) : ""));
      }
    }
    return all.values;
  }

  /** A payload that is JSON loses its spaces here. */
  private static String object(JsonNode stored) throws IOException {
    String text = stored.has("json") ? stored.get("json").toString() : stored.path("text").asText();
    return object(
        stored.get("serializer").asInt(),
        stored.path("manifest").asText(),
        stored.has("base64")
            ? stored.get("base64").binaryValue()
            : text.getBytes(StandardCharsets.UTF_8));
  }
}
