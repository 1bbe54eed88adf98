package io.troupe.actors.internal.group.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.internal.settings.Heap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LogBudgetTest {
  /** With its heap, a frame costs 1,000 bytes. */
  private static final long FRAME = 1_000 - LogBudget.FRAME_BYTES;

  private static final int BUDGET_FRAMES = 10_000;
  private static final long MEBIBYTE = 1 << 20;

  private final LogBudget budget =
      new LogBudget(1_000L * BUDGET_FRAMES, new Heap(128 * MEBIBYTE), 1, 1);

  private final class Log {
    final List<Long> toldToKeep = new ArrayList<>();
    final LogBudget.Share share;
    int frames;
    boolean obeys = true;

    Log(boolean isOnDisk) {
      this(isOnDisk, false);
    }

    Log(boolean isOnDisk, boolean keepsCommands) {
      share = budget.join(isOnDisk, keepsCommands, this::shorten);
    }

    private void shorten(long keptBytes) {
      toldToKeep.add(keptBytes / FRAME);
      frames = obeys ? (int) (keptBytes / FRAME) : frames;
    }

    void grow(int more) {
      for (int i = 0; i < more; i++) {
        frames++;
        share.update(frames * FRAME, frames);
      }
    }
  }

  @Test
  void one_log_may_have_the_whole_budget_and_then_keeps_a_fifth() {
    Log log = new Log(false);

    log.grow(BUDGET_FRAMES);
    assertThat(log.toldToKeep).isEmpty();
    log.grow(10);

    assertThat(log.toldToKeep).containsExactly(BUDGET_FRAMES / 5L);
  }

  @Test
  void many_busy_logs_stay_within_the_budget_and_are_shortened_equally_often() {
    List<Log> logs = Stream.generate(() -> new Log(false)).limit(20).toList();

    for (int i = 0; i < BUDGET_FRAMES; i++) {
      logs.forEach(log -> log.grow(1));
      assertThat(logs.stream().mapToInt(log -> log.frames).sum()).isLessThan(BUDGET_FRAMES + 100);
    }

    assertThat(logs).allSatisfy(log -> assertThat(log.toldToKeep).hasSizeBetween(14, 16));
  }

  @Test
  void a_log_at_rest_makes_room_for_a_busy_one() {
    Log resting = new Log(false);
    Log busy = new Log(false);
    resting.grow(9_000);

    busy.grow(8_000);

    assertThat(resting.toldToKeep).containsExactly(1_800L);
    assertThat(busy.toldToKeep).isEmpty();
  }

  @Test
  void a_log_that_cannot_be_shortened_is_not_told_again_at_once_and_takes_nothing_from_others() {
    Log needed = new Log(false);
    Log other = new Log(false);
    needed.obeys = false;

    needed.grow(11_000);
    other.grow(6_000);

    assertThat(needed.toldToKeep).hasSize(1);
    assertThat(other.toldToKeep).isEmpty();
  }

  @Test
  void a_large_state_is_not_written_for_a_shorter_log() {
    Log log = new Log(false);
    log.share.snapshotHas(3_000L * BUDGET_FRAMES);

    log.grow(4 * BUDGET_FRAMES);
    assertThat(log.toldToKeep).isEmpty();
    log.grow(10);

    assertThat(log.toldToKeep).hasSize(1);
  }

  @Test
  void of_a_state_on_disk_only_the_heap_of_the_frames_counts_and_most_of_them_stay() {
    Log log = new Log(true);

    log.grow(5 * BUDGET_FRAMES);
    assertThat(log.toldToKeep).isEmpty();
    log.grow(10);

    assertThat(log.toldToKeep).hasSize(1).allMatch(kept -> kept >= 4 * BUDGET_FRAMES);
  }

  @Test
  void short_logs_are_left_alone_however_many_there_are() {
    List<Log> logs = Stream.generate(() -> new Log(false)).limit(3_000).toList();

    logs.forEach(log -> log.grow(8));

    assertThat(logs).allMatch(log -> log.toldToKeep.isEmpty());
  }

  @Test
  void a_replica_that_stops_gives_its_share_back() {
    Log stopped = new Log(false);
    Log next = new Log(false);
    stopped.grow(4_000);

    stopped.share.leave();
    next.grow(BUDGET_FRAMES);

    assertThat(next.toldToKeep).isEmpty();
  }

  @Test
  void commands_that_the_journal_cannot_give_back_count_also_for_a_state_on_disk() {
    Log log = new Log(true, true);

    log.grow(BUDGET_FRAMES);
    assertThat(log.toldToKeep).isEmpty();
    log.grow(10);

    assertThat(log.toldToKeep).hasSize(1);
  }

  @Test
  void fewer_frames_may_wait_for_a_machine_if_their_commands_stay_in_the_heap() {
    Log readBack = new Log(true, false);
    Log inHeap = new Log(true, true);
    Log stopped = new Log(true);
    readBack.grow(10);
    inHeap.grow(10);

    stopped.share.leave();
    stopped.share.leave();

    assertThat(readBack.share.framesToApply()).isEqualTo(5 * BUDGET_FRAMES / 2);
    assertThat(inHeap.share.framesToApply()).isEqualTo(BUDGET_FRAMES / 2);
  }
}
