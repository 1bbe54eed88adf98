package io.troupe.sharding.internal.shard.machine.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadSnapshot;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.OneShard;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingRecordsTest {
  private static final int SHARD = 7;
  private static final String ID = "Patient|anna";

  /** Health shows these messages to callers without credentials. */
  @Test
  void damage_is_reported_without_the_id_of_the_entity(@TempDir Path directory) throws IOException {
    List<ByteBuffer> keys;
    try (OneShard whole = filled(directory.resolve("whole"))) {
      keys = List.copyOf(whole.content().keySet());
    }
    List<String> messages = new ArrayList<>();

    for (int lost = 0; lost < keys.size(); lost++) {
      ByteBuffer key = ByteBuffer.allocate(Integer.BYTES + keys.get(lost).remaining());
      try (OneShard shard = filled(directory.resolve("lost-" + lost))) {
        shard.lose(key.put(new ShardKeys(SHARD).all()).put(keys.get(lost)).array());
        for (Query.Builder query : queries()) {
          try {
            shard.read(query);
          } catch (JournalException.Damaged found) {
            messages.add(found.getMessage());
          }
        }
      }
    }

    assertThat(messages)
        .noneMatch(message -> message.contains("anna"))
        .anyMatch(message -> message.contains("event"))
        .anyMatch(message -> message.contains("snapshot"))
        .anyMatch(message -> message.contains("durable state"));
  }

  private static OneShard filled(Path directory) throws IOException {
    OneShard shard = new OneShard(directory, SHARD);
    shard.apply(new Commands.Writer("writer", 1).append(ID, 1, 3, "red"));
    shard.apply(Commands.saveSnapshot(ID, 1, 1, "snapshot"));
    shard.apply(Commands.tagged(Commands.putState(ID, 0, 1, "state"), "red"));
    shard.apply(Commands.request(1, 1, 1, Commands.indexStates()));
    return shard;
  }

  private static List<Query.Builder> queries() {
    ReadByOffset.Builder red = ReadByOffset.newBuilder().setTag("red").setTo(Long.MAX_VALUE);
    Criteria.Builder any =
        Criteria.newBuilder().setMaxSequenceNr(Long.MAX_VALUE).setMaxTimestamp(Long.MAX_VALUE);
    return List.of(
        Query.newBuilder()
            .setEvents(ReadEvents.newBuilder().setPersistenceId(ID).setTo(Long.MAX_VALUE)),
        Query.newBuilder()
            .setSnapshot(ReadSnapshot.newBuilder().setPersistenceId(ID).setCriteria(any)),
        Query.newBuilder().setByOffset(red),
        Query.newBuilder().setByOffset(red.setOfStates(true)));
  }
}
