package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A writer at 100 MB/s on a model of LevelDB's levels, in virtual time. */
class WritePaceTest {
  private static final long MB = 1 << 20;
  private static final long BUFFER = 64 * MB;
  private static final long WRITE = MB / 4;
  private static final long STEP_NANOS = 2_500_000;
  private static final int TABLES_THAT_STOP = 12;

  private final long[] levels = new long[7];
  private long nowNanos;
  private long written;
  private long compacted;
  private long mostTables;
  private Duration longestPause = Duration.ZERO;

  /** The compaction that is under way: its level, what it moves, writes, and has left to write. */
  private int merging;

  private long moved;
  private long work;
  private long left;

  private final WritePace pace =
      new WritePace(
          BUFFER,
          () ->
              new LevelSizes(
                  (int) (levels[0] / BUFFER), LongStream.of(levels).boxed().toList(), compacted),
          () -> nowNanos);

  private void run(Duration time, long compactedPerSecond, boolean pauses) {
    for (long end = nowNanos + time.toNanos(); nowNanos < end; nowNanos += STEP_NANOS) {
      if (!pauses || pace.pause().isZero()) {
        written += WRITE;
        levels[0] += written % BUFFER == 0 ? BUFFER : 0;
        pace.written(WRITE);
        longestPause = Collections.max(List.of(longestPause, pace.pause()));
        mostTables = Math.max(mostTables, levels[0] / BUFFER);
      }
      left -= compactedPerSecond * STEP_NANOS / 1_000_000_000;
      if (left <= 0) {
        nextCompaction();
      }
    }
  }

  private void nextCompaction() {
    levels[merging] -= moved;
    levels[merging + 1] += moved;
    compacted += work;
    for (int level = 0; level + 1 < levels.length; level++) {
      merging = score(level) > score(merging) ? level : merging;
    }
    moved = score(merging) < 1 ? 0 : merging == 0 ? levels[0] : 2 * MB;
    work = moved + moved * levels[merging + 1] / Math.max(1, levels[merging]);
    left = work;
  }

  private double score(int level) {
    return levels[level] / (level == 0 ? 4.0 * BUFFER : Math.pow(10, level) * MB);
  }

  @Test
  void a_writer_that_never_pauses_is_stopped() {
    run(Duration.ofMinutes(1), 200 * MB, /* pauses= */ false);

    assertThat(mostTables).isGreaterThan(TABLES_THAT_STOP);
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void a_writer_that_pauses_is_never_stopped_and_keeps_the_compactions_busy(
      int megabytesPerSecond) {
    Duration time = Duration.ofHours(1);
    run(time, megabytesPerSecond * MB, /* pauses= */ true);

    assertThat(mostTables).isLessThan(TABLES_THAT_STOP - 1);
    assertThat(longestPause).isLessThan(Duration.ofSeconds(1));
    assertThat(compacted).isGreaterThan(megabytesPerSecond * MB * time.toSeconds() * 9 / 10);
  }

  @Test
  void the_writer_is_not_stopped_while_compactions_hang_for_minutes_and_speeds_up_afterwards() {
    run(Duration.ofMinutes(5), 200 * MB, /* pauses= */ true);
    run(Duration.ofMinutes(5), 0, /* pauses= */ true);
    long before = written;
    run(Duration.ofMinutes(5), 200 * MB, /* pauses= */ true);

    assertThat(mostTables).isLessThanOrEqualTo(TABLES_THAT_STOP);
    assertThat(written - before).isGreaterThan(before / 3);
  }

  @Test
  void nobody_pauses_while_nothing_is_to_be_compacted() {
    run(Duration.ofSeconds(2), 0, /* pauses= */ true);

    assertThat(longestPause).isZero();
  }
}
