package io.troupe.actors.internal.group.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.raft.FrameArchive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogArchiveTest {
  private static final GroupId GROUP = new GroupId("ledger");

  @TempDir Path directory;

  private static List<Frame> frames(long first) {
    return LongStream.range(first, first + 10)
        .mapToObj(index -> Frame.commands(1, index, 1, Bytes.wrap(new byte[] {(byte) index})))
        .toList();
  }

  @Test
  void a_run_is_read_from_memory_until_it_is_written_and_then_from_its_file() {
    LogArchive archive = new LogArchive(GROUP, directory);
    List<Runnable> writers = new ArrayList<>();
    List<Frame> given = frames(1);
    Supplier<List<Frame>> run = archive.writingOn(writers::add).store(given);
    assertThat(run.get()).isSameAs(given);
    assertThat(archive.writtenTo()).isZero();

    writers.forEach(Runnable::run);

    assertThat(run.get()).isEqualTo(given).isNotSameAs(given);
    assertThat(archive.writtenTo()).isEqualTo(10);
  }

  @Test
  void a_file_is_closed_although_the_log_never_becomes_short() {
    LogArchive archive = new LogArchive(GROUP, directory);
    FrameArchive writing = archive.writingOn(Runnable::run);
    Supplier<List<Frame>> first = writing.store(frames(1));
    Supplier<List<Frame>> second = writing.store(frames(11));
    archive.forgetUpTo(15);
    Supplier<List<Frame>> third = writing.store(frames(21));
    assertThat(second.get()).isEqualTo(frames(11));

    archive.forgetUpTo(20);

    assertThatThrownBy(first::get).isInstanceOf(UncheckedIOException.class);
    assertThat(third.get()).isEqualTo(frames(21));
  }

  @Test
  void runs_that_cannot_be_written_stay_readable_and_are_written_with_the_next()
      throws IOException {
    Path blocked = Files.createFile(directory.resolve("blocked"));
    LogArchive archive = new LogArchive(GROUP, blocked);
    FrameArchive writing = archive.writingOn(Runnable::run);
    Supplier<List<Frame>> first = writing.store(frames(1));
    assertThat(first.get()).isEqualTo(frames(1));
    assertThat(archive.writtenTo()).isZero();

    Files.delete(blocked);
    Supplier<List<Frame>> second = writing.store(frames(11));

    assertThat(archive.writtenTo()).isEqualTo(20);
    assertThat(List.of(first.get(), second.get())).containsExactly(frames(1), frames(11));
  }
}
