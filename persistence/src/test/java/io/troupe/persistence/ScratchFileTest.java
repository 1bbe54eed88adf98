package io.troupe.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.persistence.ScratchFile.Place;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchFileTest {
  @TempDir Path directory;

  @Test
  void what_was_appended_can_be_read_and_leaves_nothing_behind() throws IOException {
    Path created = directory.resolve("new");
    ScratchFile file = ScratchFile.create(created);
    Place first = file.append("first".getBytes(UTF_8));
    Place second = file.append("second".getBytes(UTF_8));

    assertThat(file.read(second)).asString(UTF_8).isEqualTo("second");
    assertThat(file.read(first)).asString(UTF_8).isEqualTo("first");
    assertThat(created).isEmptyDirectory();

    file.close();
    assertThatExceptionOfType(ClosedChannelException.class).isThrownBy(() -> file.read(first));
  }

  @Test
  void the_file_of_a_replica_grows_down_to_the_floor_at_which_replicas_stop() throws IOException {
    long total = 1L << 40;
    AtomicLong free = new AtomicLong(new DiskSpace(0, total).floorBytes());
    try (ScratchFile file =
        ScratchFile.createForReplica(directory, () -> new DiskSpace(free.get(), total))) {
      file.append(new byte[1]);

      free.decrementAndGet();

      assertThatExceptionOfType(IOException.class)
          .isThrownBy(() -> file.append(new byte[1]))
          .withMessageContainingAll("256 MiB", directory.toString());
      assertThat(file.length()).isEqualTo(1);
    }
  }

  @Test
  void other_bytes_than_were_appended_are_not_returned() throws IOException {
    try (ScratchFile file = ScratchFile.create(directory)) {
      Place place = file.append("first".getBytes(UTF_8));
      file.append("second".getBytes(UTF_8));

      Place shifted = new Place(place.offset() + 1, place.size(), place.checksum());

      assertThatExceptionOfType(CorruptFileException.class).isThrownBy(() -> file.read(shifted));
    }
  }
}
