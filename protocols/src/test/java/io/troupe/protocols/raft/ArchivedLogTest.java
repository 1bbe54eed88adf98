package io.troupe.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** I101: a log whose old frames are archived has the entries of one that has all in memory. */
class ArchivedLogTest {
  private final RaftLog whole = new RaftLog();
  private final RaftLog archived = new RaftLog();
  private int runs;

  private final FrameArchive archive =
      frames -> {
        runs++;
        return () -> frames;
      };

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4})
  void i101_it_answers_alike_after_any_steps(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    long term = 1;
    for (int step = 0; step < 1_500; step++) {
      int choice = random.nextInt(100);
      if (choice < 80 || whole.frames().isEmpty()) {
        term += random.nextInt(15) == 0 ? 1 : 0;
        append(term, 1 + random.nextInt(3), random.nextInt(4) == 0 ? 50_000 : 10);
      } else if (choice < 99) {
        LogPosition snapshot = edgeBetween(whole.snapshot(), whole.last(), random);
        LogPosition start =
            choice < 96 ? whole.start() : edgeBetween(whole.start(), snapshot, random);
        whole.compact(snapshot, start, ReplicaFixture.ABC);
        archived.compact(snapshot, start, ReplicaFixture.ABC);
        archived.archiveAllBut(random.nextInt(100), archive);
      } else if (random.nextInt(4) == 0) {
        LogPosition snapshot = new LogPosition(term, whole.last().index() + 5);
        whole.replaceBy(snapshot, ReplicaFixture.ABC);
        archived.replaceBy(snapshot, ReplicaFixture.ABC);
      }
      compareAt(edgeBetween(whole.start(), whole.last(), random), term - random.nextInt(3));
    }
    assertThat(runs).isGreaterThan(50);
  }

  @Test
  void a_million_small_frames_take_a_few_hundred_records() {
    for (long index = 1; index <= 1_000_000; index++) {
      archived.append(Frame.commands(1, index, 1, Bytes.EMPTY));
      if (index % 50_000 == 0) {
        archived.compact(archived.last(), LogPosition.ORIGIN, ReplicaFixture.ABC);
        archived.archiveAllBut(0, frames -> count());
      }
    }

    assertThat(archived.frames()).isEmpty();
    assertThat(archived.sizeBytes()).isEqualTo(1_000_000L * Frame.OVERHEAD_BYTES);
    assertThat(runs).isLessThan(300);
  }

  private Supplier<List<Frame>> count() {
    runs++;
    return List::of;
  }

  private void append(long term, int count, int bytes) {
    Frame frame =
        Frame.commands(term, whole.last().index() + 1, count, Bytes.wrap(new byte[bytes]));
    whole.append(frame);
    archived.append(frame);
  }

  private LogPosition edgeBetween(LogPosition from, LogPosition to, SplittableRandom random) {
    List<LogPosition> edges = new ArrayList<>(List.of(from));
    whole.between(from.index(), to.index()).forEach(frame -> edges.add(frame.last()));
    return edges.get(random.nextInt(edges.size()));
  }

  private void compareAt(LogPosition edge, long hintedTerm) {
    long index = edge.index();
    assertThat(archived.start()).isEqualTo(whole.start());
    assertThat(archived.last()).isEqualTo(whole.last());
    assertThat(archived.before(index + 1)).isEqualTo(edge);
    assertThat(archived.beforeTermAt(index)).isEqualTo(whole.beforeTermAt(index));
    assertThat(archived.bytesAfter(index) - whole.bytesAfter(index)).isBetween(0L, 200_000L);

    List<Frame> expected = whole.read(index + 1, 5, 60_000);
    List<Frame> read = archived.read(index + 1, 5, 60_000);
    assertThat(read.isEmpty()).isEqualTo(expected.isEmpty());
    assertThat(read).isEqualTo(expected.subList(0, read.size()));

    LogPosition hint = new LogPosition(Math.max(1, hintedTerm), Math.max(1, index));
    LogPosition agreed = archived.lastNotAfter(hint);
    assertThat(whole.contains(agreed)).isTrue();
    assertThat(agreed.index()).isBetween(whole.start().index(), whole.lastNotAfter(hint).index());
  }
}
