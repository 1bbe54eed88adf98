package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DeletedSnapshots;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import troupe.shaded.protobuf.ByteString;

/** What a chain of backups holds, by the rules of their records. */
final class CutContent {
  /**
   * The name of a fact.
   *
   * @param subject the hash of its id
   */
  record Key(ByteString subject, String kind, long number) {}

  private final Map<Key, Object> facts = new HashMap<>();

  Map<Key, Object> facts() {
    return facts;
  }

  /** Adds the next backup. */
  CutContent add(List<BackupRecord> records) {
    records.stream()
        .filter(BackupRecord::hasErased)
        .forEach(
            it -> facts.keySet().removeIf(key -> key.subject.equals(it.getErased().getHash())));
    records.forEach(this::add);
    return this;
  }

  private void add(BackupRecord record) {
    if (record.hasHistory()) {
      History history = record.getHistory();
      ByteString id = IdHashes.of(history.getPersistenceId());
      facts.put(new Key(id, "history", 0), history.toBuilder().clearEvents().build());
      facts.keySet().removeIf(key -> is(key, id, "event") && key.number <= history.getDeletedTo());
      history
          .getEventsList()
          .forEach(it -> facts.put(new Key(id, "event", it.getEvent().getSequenceNr()), it));
    } else if (record.hasSnapshot()) {
      ByteString id = IdHashes.of(record.getSnapshot().getPersistenceId());
      facts.put(
          new Key(id, "snapshot", record.getSnapshot().getSnapshot().getSequenceNr()), record);
    } else if (record.hasDeletedSnapshots()) {
      DeletedSnapshots range = record.getDeletedSnapshots();
      ByteString id = IdHashes.of(range.getPersistenceId());
      facts
          .keySet()
          .removeIf(key ->
              is(key, id, "snapshot")
                  && key.number >= range.getFrom()
                  && key.number <= range.getTo()
                  && !range.getKeptList().contains(key.number));
    } else if (record.hasState()) {
      facts.put(new Key(IdHashes.of(record.getState().getPersistenceId()), "state", 0), record);
    } else if (record.hasRemembered()) {
      RememberedEntity entity = record.getRemembered();
      Key key = new Key(IdHashes.of(entity.getType(), entity.getEntityId()), "remembered", 0);
      facts.compute(key, (same, before) -> entity.getIsForgotten() ? null : entity);
    }
  }

  private static boolean is(Key key, ByteString id, String kind) {
    return key.kind.equals(kind) && key.subject.equals(id);
  }
}
