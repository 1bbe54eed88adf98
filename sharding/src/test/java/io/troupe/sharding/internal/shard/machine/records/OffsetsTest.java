package io.troupe.sharding.internal.shard.machine.records;

import static io.troupe.sharding.internal.shard.machine.Commands.passOffset;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.OneShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is promised about the offsets of tagged events. */
class OffsetsTest {
  private static final Writer WRITER = new Writer("writer", 1);

  private final OneShard one;
  private final OneShard other;

  OffsetsTest(@TempDir Path directory) throws IOException {
    one = new OneShard(directory.resolve("one"), 3);
    other = new OneShard(directory.resolve("other"), OneShard.SHARDS - 1);
  }

  @AfterEach
  void close() {
    one.close();
    other.close();
  }

  @Test
  void offsets_grow_also_if_the_clock_stands_still_and_after_a_restart() throws IOException {
    one.apply(WRITER.append("a", 1, 100, "red", "blue"));
    one.apply(WRITER.append("b", 1, 100, "red"));
    one.restart();
    one.apply(WRITER.append("a", 101, 200, "red"));

    List<Long> red = one.offsets("red", 0);

    assertThat(red).hasSize(300).isSorted().doesNotHaveDuplicates();
    assertThat(one.offsets("blue", 0)).isEqualTo(red.subList(0, 100));
    assertThat(one.offsets("red", red.get(41))).isEqualTo(red.subList(42, 300));
  }

  @Test
  void w6_the_event_of_a_writer_whose_clock_is_a_day_behind_is_the_later_one() {
    one.apply(WRITER.append("a", 1, 1, "red"));
    long first = one.offsets("red", 0).get(0);
    Command.Builder late = WRITER.append("b", 1, 1, "red").toBuilder();
    late.getAppendBuilder().setClock(late.getAppend().getClock() - TimeUnit.DAYS.toMicros(1));

    one.apply(late.build());

    assertThat(one.offsets("red", first)).hasSize(1);
  }

  @Test
  void a_replica_that_begins_anew_after_half_a_deletion_gives_the_offsets_of_any_other() {
    one.apply(WRITER.append("a", 1, 100, "red"));
    List<Long> offsets = one.offsets("red", 0);

    one.deleteHalf();
    one.apply(WRITER.append("a", 1, 100, "red"));

    assertThat(one.offsets("red", 0)).isEqualTo(offsets);
  }

  @Test
  void offsets_of_different_shards_differ() {
    one.apply(WRITER.append("a", 1, 500, "red"));
    other.apply(WRITER.append("b", 1, 500, "red"));

    List<Long> all = new ArrayList<>(one.offsets("red", 0));
    all.addAll(other.offsets("red", 0));

    assertThat(all).hasSize(1_000).doesNotHaveDuplicates();
  }

  @Test
  void an_offset_that_was_passed_stays_passed() throws IOException {
    one.apply(WRITER.append("a", 1, 1, "red"));
    long far = one.offsets("red", 0).get(0) + 1_000_000;

    for (int number = 2; number < 2 * OneShard.SHARDS; number++) {
      long passed = far + 50L * number;
      one.apply(passOffset(passed));
      one.apply(passOffset(far - 1_000));
      one.restart();
      one.apply(WRITER.append("a", number, number, "red"));

      assertThat(one.offsets("red", passed)).hasSize(1);
    }
  }
}
