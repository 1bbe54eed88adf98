package io.troupe.bench.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.Waiting;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.typed.PersistenceId;

/** Reads the old entities of {@link SizeMain} by queries, to compare two stores. */
final class StoredEvents {
  static final int SAMPLED = 500;
  private static final int LAST_SLICE = 1_023;

  private final Application node;
  private final ReplicatedReadJournal journal;

  StoredEvents(Application node) {
    this.node = node;
    this.journal = node.readJournal(ReplicatedReadJournal.class);
  }

  /** Counts the events of the fill. Those that callers have added have higher numbers. */
  long countFilled() {
    return journal
        .currentEventsBySlices(Account.TYPE.name(), 0, LAST_SLICE, Offset.noOffset())
        .filter(event -> event.sequenceNr() <= SizeMain.EVENTS_EACH)
        .runFold(0L, (count, event) -> count + 1, node.system(0))
        .toCompletableFuture()
        .join();
  }

  /** Returns a checksum of all events of some random entities, which are the same in each call. */
  long checksumOfSample(int entities) {
    CRC32C sum = new CRC32C();
    for (int entity : new Random(entities).ints(SAMPLED, 0, entities).toArray()) {
      String id = PersistenceId.of(Account.TYPE.name(), History.entityId(entity)).id();
      Waiting.get(
          journal
              .currentEventsByPersistenceId(id, 0, Long.MAX_VALUE)
              .map(it -> List.of(id, it.sequenceNr(), it.timestamp(), it.event()).toString())
              .runForeach(text -> sum.update(text.getBytes(UTF_8)), node.system(0)));
    }
    return sum.getValue();
  }
}
