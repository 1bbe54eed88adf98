package io.troupe.sharding.internal.shard.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.EventBlock;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.Packing;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import io.troupe.sharding.internal.shard.upgrade.OldEventKeys;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Events in packed blocks, and in the rows of release fa471d0fd. */
class EventBlocksTest {
  private static final int SHARD = 7;
  private static final Writer WRITER = new Writer("writer", 1);
  private static final Path GOLDEN = Path.of("src/test/resources/golden/shard-level-8-blocks.txt");

  @TempDir private Path directory;

  private OneShard newShard(String name) throws IOException {
    return new OneShard(directory.resolve(name), SHARD);
  }

  /** Gives twenty entities events in turns, with tags of which one is rare, and deletes some. */
  private static void fill(OneShard shard, Random random, int writes) {
    for (int write = 0; write < writes; write++) {
      String id = (random.nextBoolean() ? "a|" : "b|") + random.nextInt(10);
      long next = shard.newest(id, 0).getDone().getNewest() + 1;
      if (random.nextInt(50) == 0) {
        shard.apply(Commands.deleteEvents(id, next / 3));
      } else if (random.nextInt(400) == 0) {
        shard.apply(Commands.erase(id));
        shard.apply(Commands.claim(id, write, 1));
      } else {
        Command.Builder append =
            WRITER
                .append(
                    id, next, next + random.nextInt(3), random.nextInt(100) == 0 ? "rare" : "red")
                .toBuilder();
        append
            .getAppendBuilder()
            .getEventsBuilder(0)
            .setEvent(
                Commands.object(
                    "x".repeat(random.nextInt(random.nextInt(50) == 0 ? 20_000 : 1_500))));
        assertThat(shard.apply(append.build()).hasDone()).isTrue();
      }
    }
  }

  private static List<Object> answersOf(OneShard shard) {
    return List.of(
        shard.offsets("red", 0),
        shard.offsets("rare", 0),
        IntStream.range(0, 10).mapToObj(it -> shard.events("a|" + it)).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_replica_goes_on_from_a_snapshot_of_either_release(boolean withBlocks) throws IOException {
    try (OneShard source = newShard("source");
        OneShard copy = newShard("copy")) {
      fill(source, new Random(1), 1_500);
      fill(copy, new Random(2), 300);

      copy.machine().restore(new ByteArrayInputStream(source.snapshot(withBlocks)));

      assertThat(answersOf(copy)).isEqualTo(answersOf(source));
      assertThat(copy.content().keySet()).noneMatch(key -> "eotS".indexOf(key.get(0)) >= 0);
      for (OneShard shard : List.of(source, copy)) {
        fill(shard, new Random(3), 300);
        shard.freeSpace();
      }
      assertThat(copy.contentOfLevel7()).isEqualTo(source.contentOfLevel7());
    }
  }

  @Test
  void the_conversion_of_an_old_shard_goes_on_after_a_crash_at_any_step() throws IOException {
    try (OneShard source = newShard("source")) {
      fill(source, new Random(1), 60);
      boolean isWhole = false;
      for (int steps = 1; !isWhole; steps += 7) {
        Path copy = directory.resolve("crash-" + steps);
        try (OneShard shard = new OneShard(copy, SHARD)) {
          StateDatabase database = shard.database();
          new Transfer(new ShardKeys(SHARD), database)
              .restore(new ByteArrayInputStream(source.snapshot(false)));
          int[] left = {steps};
          try {
            OldEventKeys.convert(
                database,
                SHARD,
                _ -> 4_000,
                () -> {
                  if (--left[0] == 0) {
                    throw new CancellationException();
                  }
                });
            isWhole = true;
          } catch (CancellationException crash) {
            // The new machine goes on.
          }
          shard.restartMachine();

          assertThat(shard.contentOfLevel7())
              .as("after %d steps", steps)
              .isEqualTo(source.contentOfLevel7());
          assertThat(answersOf(shard)).isEqualTo(answersOf(source));
        }
      }
    }
  }

  @Test
  void deleted_events_stay_in_their_blocks_until_they_are_a_quarter_of_the_shard()
      throws IOException {
    try (OneShard shard = newShard("shard")) {
      for (int number = 1; number <= 100; number++) {
        for (int entity = 0; entity < 10; entity++) {
          Command.Builder append =
              WRITER.append("a|" + entity, number, number, "tag " + entity).toBuilder();
          append
              .getAppendBuilder()
              .getEventsBuilder(0)
              .setEvent(Commands.object("x".repeat(7_000)));
          shard.apply(append.build());
        }
      }
      int before = shard.bytes();

      IntStream.range(0, 2)
          .forEach(entity -> shard.apply(Commands.deleteEvents("a|" + entity, 100)));
      shard.freeSpace();
      assertThat(shard.bytes()).isGreaterThanOrEqualTo(before);
      assertThat(shard.offsets("tag 1", 0)).isEmpty();

      shard.apply(Commands.deleteEvents("a|2", 100));
      shard.freeSpace();
      assertThat(shard.bytes()).isCloseTo(before / 10 * 7, Percentage.withPercentage(2));
      assertThat(shard.offsets("tag 2", 0)).isEmpty();
      assertThat(shard.offsets("tag 3", 0)).hasSize(100);
    }
  }

  @Test
  void a_block_whose_events_have_changed_is_damage() {
    EventBlock block =
        Packing.pack(
            List.of(
                PackedEvent.of(
                    "a|1", EventRecord.newBuilder().setWriter("writer").setOffset(1).build())));

    for (EventBlock.Builder damaged :
        List.of(
            block.toBuilder().setChecksum(0),
            block.toBuilder().setClearBytes(-1),
            block.toBuilder().setPacked(block.getPacked().substring(1)))) {
      assertThatThrownBy(() -> Packing.unpack(damaged.build()))
          .isInstanceOf(JournalException.Damaged.class);
    }
  }

  /** Compressors may differ in their bytes, so this compares what the blocks hold. */
  @Test
  void a_snapshot_of_level_8_has_its_golden_content() throws IOException {
    try (OneShard shard = newShard("shard");
        OneShard stored = newShard("stored")) {
      shard.apply(WRITER.append("a|1", 1, 150, "red"));
      shard.apply(WRITER.append("b|1", 1, 2, "red", "blue"));
      shard.snapshot(false); // ends the run of blocks
      shard.apply(WRITER.append("b|1", 3, 3));
      shard.apply(Commands.deleteEvents("a|1", 2));
      shard.freeSpace();
      if (Boolean.getBoolean("tests.golden.write") && !Files.exists(GOLDEN)) {
        Files.writeString(
            GOLDEN,
            HexFormat.of().formatHex(shard.snapshot(true)).replaceAll("(.{1,120})", "$1\n"));
      }

      stored
          .machine()
          .restore(
              new ByteArrayInputStream(
                  HexFormat.of().parseHex(String.join("", Files.readAllLines(GOLDEN)))));

      assertThat(stored.content()).isEqualTo(shard.content());
      assertThat(stored.offsets("red", 0)).hasSize(150);
    }
  }
}
