package io.troupe.sharding.internal.shard.machine.records;

import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.FrozenState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadSnapshot;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.OneShard;
import io.troupe.sharding.internal.shard.machine.RandomCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shard's caches save reads, and change nothing else. */
class CacheTest {
  private static final Writer WRITER = new Writer("writer", 1);
  private static final int IDS = 200;

  private final OneShard large;
  private final OneShard tiny;
  private long requests;

  CacheTest(@TempDir Path directory) throws IOException {
    large = new OneShard(directory.resolve("large"), 3, 1 << 20);
    tiny = new OneShard(directory.resolve("tiny"), 3, 1);
  }

  @AfterEach
  void close() {
    large.close();
    tiny.close();
  }

  private Command numbered(Command command) {
    requests++;
    return request(1, requests, requests, command);
  }

  private void write(OneShard shard, Command command) {
    assertThat(shard.apply(numbered(command)).hasDone()).isTrue();
  }

  private static List<Item> snapshot(OneShard shard, String id) {
    Criteria.Builder any =
        Criteria.newBuilder().setMaxSequenceNr(Long.MAX_VALUE).setMaxTimestamp(Long.MAX_VALUE);
    ReadSnapshot.Builder query = ReadSnapshot.newBuilder().setPersistenceId(id).setCriteria(any);
    return shard.read(Query.newBuilder().setSnapshot(query)).getItemsList();
  }

  @Test
  @Tag("ci")
  void a_replica_with_a_large_cache_answers_and_stores_as_one_that_keeps_forgetting()
      throws IOException {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    RandomCommands commands = new RandomCommands(seed, large);
    for (int step = 0; step < 800; step++) {
      String id = "id " + random.nextInt(5);
      boolean erases = step >= 200 && random.nextInt(40) == 0;
      for (Command command : erases ? List.of(Commands.erase(id)) : commands.next()) {
        Command sent = step < 200 || command.hasPart() ? command : numbered(command);
        assertThat(large.apply(sent)).as("seed " + seed).isEqualTo(tiny.apply(sent));
      }
      assertThat(snapshot(large, id)).as("seed " + seed).isEqualTo(snapshot(tiny, id));
      switch (random.nextInt(100)) {
        case 0 -> tiny.restart();
        case 1, 2, 3 -> large.freeSpace();
        default -> {
          if (random.nextBoolean()) {
            tiny.restartMachine();
          }
        }
      }
    }
    large.freeSpace();
    tiny.freeSpace();

    assertThat(large.contentOfLevel7()).as("seed " + seed).isEqualTo(tiny.contentOfLevel7());
  }

  @Test
  void new_ids_their_events_and_their_snapshots_cost_no_read() {
    write(large, saveSnapshot("first", 1, 1, "state"));
    write(large, WRITER.append("first", 1, 200, "red")); // fills a block
    long before = large.reads();

    for (int number = 1; number <= 3; number++) {
      for (int entity = 0; entity < IDS; entity++) {
        String id = "id " + entity;
        if (number == 1) {
          write(large, claim(id, 1, WRITER.run()));
          assertThat(snapshot(large, id)).isEmpty();
        }
        write(large, WRITER.append(id, number, number, "red"));
        write(large, saveSnapshot(id, number, 1, "state"));
      }
    }

    assertThat(large.reads() - before).isZero();
  }

  /** As many ids for each byte of the cache as ten million have with the default settings. */
  @Test
  void the_filter_grows_with_the_ids_and_loses_none(@TempDir Path directory) throws IOException {
    int ids = 60_000;
    try (OneShard shard = new OneShard(directory, 3, 96 << 10)) {
      long before = 0;
      for (int first = 0; first < ids; first += 2_000) {
        before = shard.reads();
        shard.applyAll(
            IntStream.range(first, first + 2_000)
                .mapToObj(id -> numbered(WRITER.append("id " + id, 1, 1)))
                .toList());
      }

      assertThat(shard.reads() - before).as("reads for the last 2,000 new ids").isLessThan(100);
      for (int id = 0; id < ids; id += 37) {
        assertThat(shard.newest("id " + id, 0).getDone().getNewest()).isOne();
      }
    }
  }

  @Test
  void after_a_start_all_stored_ids_are_found_and_new_ones_soon_cost_no_read() {
    for (int entity = 0; entity < IDS; entity++) {
      write(large, WRITER.append("id " + entity, 1, 1));
      write(large, saveSnapshot("id " + entity, 1, 1, "state"));
    }
    large.content(); // writes what waits in memory
    large.restartMachine();

    for (int entity = IDS - 1; entity >= 0; entity--) {
      assertThat(large.events("id " + entity)).containsExactly(1L);
      assertThat(snapshot(large, "id " + entity)).hasSize(1);
    }
    long before = large.reads();
    assertThat(snapshot(large, "new")).isEmpty();
    assertThat(large.reads() - before).isZero();
  }

  @Test
  void a_cache_drops_the_ids_that_do_not_fit() {
    IntStream.range(0, IDS).forEach(entity -> write(tiny, WRITER.append("id " + entity, 1, 1)));
    tiny.content(); // writes what waits in memory
    long before = tiny.reads();

    IntStream.range(0, IDS).forEach(entity -> tiny.newest("id " + entity, 0));

    assertThat(tiny.reads() - before).isEqualTo(IDS);
  }

  @Test
  void an_event_with_more_tags_than_are_kept_in_memory_is_found_by_each() {
    String[] tags = IntStream.range(0, 400).mapToObj(tag -> "tag " + tag).toArray(String[]::new);

    write(large, WRITER.append("a", 1, 3, tags));

    assertThat(tags).allSatisfy(tag -> assertThat(large.offsets(tag, 0)).hasSize(3));
  }

  @Test
  void nothing_that_was_cached_outlives_a_snapshot_from_another_replica() throws IOException {
    write(large, WRITER.append("replaced", 1, 2, "red"));
    assertThat(snapshot(large, "new")).isEmpty();
    write(tiny, WRITER.append("new", 1, 3, "red"));
    write(tiny, saveSnapshot("new", 3, 1, "state"));

    try (FrozenState state = tiny.machine().freeze()) {
      large.machine().restore(state.newStream());
    }
    write(large, WRITER.append("new", 4, 4, "red"));

    assertThat(large.events("replaced")).isEmpty();
    assertThat(snapshot(large, "new")).hasSize(1);
    assertThat(large.offsets("red", 0)).hasSize(4);
  }
}
