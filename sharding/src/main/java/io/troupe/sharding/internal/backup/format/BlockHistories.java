package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.Packing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Unpacks the blocks of a piece, for a reader that needs the events of each persistence id. */
public final class BlockHistories {
  private BlockHistories() {}

  /**
   * Returns the other records of a piece, and then one history for each id in its blocks. Such a
   * history has only the id and events, and follows one with the id's numbers.
   */
  public static List<BackupRecord> of(List<BackupRecord> piece, Predicate<String> isWanted) {
    List<BackupRecord> records = new ArrayList<>();
    Map<String, History.Builder> byId = new LinkedHashMap<>();
    for (BackupRecord record : piece) {
      if (!record.hasBlock()) {
        records.add(record);
        continue;
      }
      for (PackedEvent event : Packing.unpack(record.getBlock().getBlock())) {
        String id = event.persistenceId();
        if (isWanted.test(id)) {
          byId.computeIfAbsent(id, _ -> History.newBuilder().setPersistenceId(id))
              .addEvents(event.record());
        }
      }
    }
    byId.values().forEach(it -> records.add(BackupRecord.newBuilder().setHistory(it).build()));
    return records;
  }
}
