package io.troupe.sharding.internal.shard.machine.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.OneShard;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages are read in the order of keys, and have the order of offsets. */
class EventsByOffsetTest {
  private static final Writer WRITER = new Writer("writer", 1);
  private static final int IDS = 60;

  private record Written(String id, long number) {}

  private final OneShard shard;

  EventsByOffsetTest(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 7);
  }

  @AfterEach
  void close() {
    shard.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void pages_have_each_event_that_is_left_once_whatever_its_neighbours_and_sizes(int seed) {
    Random random = new Random(seed);
    List<Written> expected = new ArrayList<>();
    long[] newest = new long[IDS];
    for (int write = 0; write < 4 * IDS; write++) {
      int entity = write < IDS ? write : random.nextInt(IDS);
      String id = "T|" + entity;
      long from = newest[entity] + 1;
      newest[entity] += 1 + random.nextInt(random.nextInt(10) == 0 ? 20 : 3);
      Command.Builder append = WRITER.append(id, from, newest[entity], "red").toBuilder();
      if (random.nextInt(20) == 0) {
        String large = "x".repeat(random.nextInt(60_000));
        append.getAppendBuilder().getEventsBuilder(0).setEvent(Commands.object(large));
      }
      shard.apply(append.build());
      for (long number = from; number <= newest[entity]; number++) {
        expected.add(new Written(id, number));
      }
    }
    assertThat(readAll(0)).isEqualTo(expected);

    for (int entity = seed; entity < IDS; entity += 7) {
      String id = "T|" + entity;
      long to = 1 + random.nextLong(newest[entity]);
      shard.apply(Commands.deleteEvents(id, to));
      expected.removeIf(event -> event.id().equals(id) && event.number() <= to);
    }
    shard.apply(Commands.erase("T|20"));
    expected.removeIf(event -> event.id().equals("T|20"));
    assertThat(readAll(0)).isEqualTo(expected);
    assertThat(readAll(40)).isEqualTo(expected);

    shard.freeSpace();
    assertThat(readAll(0)).isEqualTo(expected);
  }

  @Test
  void neighbours_and_their_entities_are_not_looked_up_one_by_one() {
    shard.applyAll(
        IntStream.range(0, 200).mapToObj(id -> WRITER.append("T|" + id, 1, 5, "red")).toList());
    shard.machine().durableIndex(); // writes what waits in memory
    shard.restartMachine();
    long before = shard.reads();

    assertThat(readAll(256)).hasSize(1_000);
    assertThat(shard.reads() - before).isLessThan(100);
  }

  private List<Written> readAll(int limit) {
    List<Written> found = new ArrayList<>();
    ReadByOffset.Builder query =
        ReadByOffset.newBuilder().setTag("red").setTo(Long.MAX_VALUE).setLimit(limit);
    Page page;
    do {
      page = shard.read(Query.newBuilder().setByOffset(query));
      for (Item item : page.getItemsList()) {
        EventRecord stored =
            Overlay.parse(item.getBytes().asReadOnlyByteBuffer(), EventRecord.parser());
        assertThat(stored.getOffset()).isEqualTo(item.getOffset());
        found.add(new Written(item.getPersistenceId(), item.getNumber()));
      }
      query.setAfter(page.getCompleteTo());
    } while (!page.getIsEnd());
    return found;
  }
}
