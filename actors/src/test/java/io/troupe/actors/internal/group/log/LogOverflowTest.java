package io.troupe.actors.internal.group.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.PersistentState;
import io.troupe.protocols.raft.RaftLog;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogOverflowTest {
  private static final GroupId LEDGER = new GroupId("ledger");
  private static final int FRAMES = 100;
  private static final int COMMAND_BYTES = 1000;
  private static final long MEMORY_BYTES = 10 * (COMMAND_BYTES + Frame.OVERHEAD_BYTES);

  private final PersistentState state = new PersistentState();
  private final RaftLog log = state.log();
  private final ArrayDeque<Runnable> moves = new ArrayDeque<>();

  @TempDir Path directory;

  private void append(LogOverflow overflow) {
    long index = log.last().index() + 1;
    byte[] command = new byte[COMMAND_BYTES];
    command[0] = (byte) index;
    Frame frame = Frame.commands(1, index, 1, Bytes.wrap(command));
    state.apply(new LogEvent.FrameAppended(frame));
    overflow.grown(log, frame.sizeBytes(), moves::add);
  }

  /** Returns how many frames can be read. */
  private long readable() {
    return log.frames().stream().filter(LogOverflowTest::isReadable).count();
  }

  private static boolean isReadable(Frame frame) {
    try {
      assertThat(frame.commands().sharedArray()[0]).isEqualTo((byte) frame.firstIndex());
      return true;
    } catch (UncheckedIOException closed) {
      return false;
    }
  }

  private LogOverflow longLog() {
    return logOf(FRAMES, () -> Long.MAX_VALUE, MEMORY_BYTES);
  }

  private LogOverflow logOf(int frames, LongSupplier memory, long mostBytes) {
    LogOverflow overflow = new LogOverflow(LEDGER, directory, memory, mostBytes);
    for (int i = 0; i < frames; i++) {
      append(overflow);
      moves.forEach(Runnable::run);
      moves.clear();
    }
    return overflow;
  }

  @Test
  void most_of_a_long_log_is_on_disk_until_it_is_not_needed_any_more() {
    LogOverflow overflow = longLog();
    assertThat(readable()).isEqualTo(FRAMES);

    overflow.forgetUpTo(FRAMES);

    assertThat(readable()).isBetween(1L, 15L);
  }

  @Test
  void what_follows_the_index_that_is_forgotten_can_be_read() {
    LogOverflow overflow = longLog();

    overflow.forgetUpTo(FRAMES / 2);

    assertThat(log.frames().subList(FRAMES / 2, FRAMES)).allMatch(LogOverflowTest::isReadable);
    assertThat(readable()).isLessThan(FRAMES);
  }

  /** Hundreds of groups with a small part each must not open thousands of files. */
  @Test
  void what_moves_in_small_parts_shares_a_file() {
    int frames = 1_000;
    LogOverflow overflow = logOf(frames, () -> 256 << 10, 2L * frames * COMMAND_BYTES);

    overflow.forgetUpTo(frames / 2);

    assertThat(readable()).isEqualTo(frames);
  }

  @Test
  void a_message_can_be_sent_after_its_commands_were_forgotten() {
    LogOverflow overflow = longLog();
    AppendEntries message =
        new AppendEntries(1, LogPosition.ORIGIN, List.of(log.frames().get(0)), 0, 0, false);

    AppendEntries sent = (AppendEntries) overflow.readBack(message);
    overflow.forgetUpTo(FRAMES);

    assertThat(sent.frames()).allMatch(LogOverflowTest::isReadable);
    assertThatExceptionOfType(UncheckedIOException.class)
        .isThrownBy(() -> message.frames().get(0).commands().sharedArray());
  }

  @Test
  void as_long_as_the_disk_is_busy_nothing_more_is_given_to_it() {
    LogOverflow overflow = new LogOverflow(LEDGER, directory, () -> Long.MAX_VALUE, MEMORY_BYTES);

    for (int i = 0; i < FRAMES; i++) {
      append(overflow);
    }

    assertThat(moves).hasSize(1);
  }
}
