package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.migration.tables.EventTable.NewEvent;
import io.troupe.sharding.internal.proto.migration.LegacyMessage;
import io.troupe.sharding.internal.proto.migration.LegacyObject;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import troupe.shaded.protobuf.ByteString;

/**
 * The legacy schema of {@code pekko-persistence-jdbc}. One column has an event or a snapshot in the
 * envelope of Pekko's serializers. Only that envelope is opened here.
 */
final class LegacyTables {
  private LegacyTables() {}

  static final class Events extends OrderedEventTable {
    private final String separator;

    Events(Table table, String tagSeparator) {
      super(table);
      this.separator = tagSeparator;
    }

    @Override
    String tagJoin() {
      return "";
    }

    @Override
    String tagColumn() {
      return "e.{tags}";
    }

    @Override
    List<String> tagsIn(String column) {
      return Stream.of(column.split(separator, -1)).filter(tag -> !tag.isEmpty()).toList();
    }

    @Override
    String contentColumns() {
      return table.payloadColumn("message");
    }

    /** A message that is not Pekko's leaves the event without a payload, which refuses its id. */
    @Override
    void readContent(Transaction.Row row, EventRecord.Builder record) {
      try {
        LegacyMessage message = LegacyMessage.parseFrom(table.payload(row, "message", 6));
        Event.Builder event = record.setWriter(message.getWriter()).getEventBuilder();
        event.setTimestamp(Math.max(0, message.getTimestamp())).setManifest(message.getManifest());
        if (message.hasEvent()) {
          event.setEvent(serialized(message.getEvent()));
        }
        if (message.hasMetadata()) {
          event.setMetadata(serialized(message.getMetadata()));
        }
      } catch (IOException _) {
        record.getEventBuilder().clearEvent();
      }
    }

    private static Serialized.Builder serialized(LegacyObject payload) {
      return Serialized.newBuilder()
          .setSerializerId(payload.getSerializerId())
          .setManifest(payload.getManifest())
          .setPayload(payload.getPayload());
    }

    private static LegacyObject.Builder payload(Serialized object) {
      return LegacyObject.newBuilder()
          .setSerializerId(object.getSerializerId())
          .setManifest(object.getManifest())
          .setPayload(object.getPayload());
    }

    @Override
    void insert(Transaction transaction, List<NewEvent> events, boolean isDeleted) {
      table.insert(transaction, events.stream().map(it -> messageRow(it, isDeleted)).toList());
    }

    private SortedMap<String, Object> messageRow(NewEvent added, boolean isDeleted) {
      Event event = added.record().getEvent();
      LegacyMessage.Builder message =
          LegacyMessage.newBuilder()
              .setPersistenceId(added.id())
              .setSequenceNr(event.getSequenceNr())
              .setManifest(event.getManifest())
              .setWriter(added.record().getWriter())
              .setTimestamp(event.getTimestamp())
              .setEvent(payload(event.getEvent()));
      if (event.hasMetadata()) {
        message.setMetadata(payload(event.getMetadata()));
      }
      SortedMap<String, Object> row = new TreeMap<>(placeOf(added, isDeleted));
      row.put("message", message.build().toByteArray());
      if (event.getTagsCount() > 0) {
        row.put("tags", String.join(separator, event.getTagsList()));
      }
      return row;
    }
  }

  /** A snapshot has the length of its header, the serializer's id, the manifest and the bytes. */
  static final class Snapshots extends SnapshotTable {
    Snapshots(Table table) {
      super(table);
    }

    @Override
    String contentColumns() {
      return table.payloadColumn("snapshot");
    }

    /** Pekko reads the name of a class of Akka as that of its own. */
    @Override
    void readContent(Transaction.Row row, Snapshot.Builder snapshot) {
      ByteString bytes = table.payload(row, "snapshot", 4);
      ByteBuffer head = bytes.asReadOnlyByteBuffer().slice().order(ByteOrder.LITTLE_ENDIAN);
      int end = bytes.size() < 2 * Integer.BYTES ? 0 : Integer.BYTES + head.getInt();
      if (end >= 2 * Integer.BYTES && end <= bytes.size()) {
        String manifest = bytes.substring(2 * Integer.BYTES, end).toStringUtf8();
        snapshot.setState(
            Serialized.newBuilder()
                .setSerializerId(head.getInt())
                .setManifest(manifest.replaceFirst("^akka[.]", "org.apache.pekko."))
                .setPayload(bytes.substring(end)));
      }
    }

    @Override
    SortedMap<String, Object> rowOf(String id, Snapshot snapshot) {
      Serialized state = snapshot.getState();
      ByteBuffer head = ByteBuffer.allocate(2 * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
      head.putInt(Integer.BYTES + state.getManifestBytes().size()).putInt(state.getSerializerId());
      ByteString bytes =
          ByteString.copyFrom(head.flip())
              .concat(state.getManifestBytes())
              .concat(state.getPayload());
      return new TreeMap<>(Map.of("snapshot", bytes.toByteArray()));
    }
  }
}
