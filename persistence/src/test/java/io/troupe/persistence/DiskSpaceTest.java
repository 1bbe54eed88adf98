package io.troupe.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskSpaceTest {
  @ParameterizedTest(name = "{0} MiB")
  @CsvSource({
    "128, 32, 256, 4",
    "256, 64, 512, 8",
    "10240, 1024, 20480, 256",
    "2097152, 2048, 65536, 256"
  })
  void the_reserve_and_the_buffers_follow_the_volume(
      long mib, long reserveMib, int stateKib, int journalMib) {
    DiskSpace disk = new DiskSpace(0, mib << 20);

    assertThat(disk.reserveBytes()).isEqualTo(reserveMib << 20);
    assertThat(disk.stateBufferBytes(64 << 20)).isEqualTo(stateKib << 10);
    assertThat(disk.journalBufferBytes(256 << 20)).isEqualTo(journalMib << 20);
    assertThat(disk.stateBufferBytes(64 << 10)).isEqualTo(64 << 10);
    assertThat(
            List.of(
                disk.lastBytes(),
                disk.floorBytes(),
                disk.spareBytes(),
                disk.reserveBytes(),
                disk.resumeBytes(),
                disk.lowBytes()))
        .isSorted()
        .doesNotHaveDuplicates();
  }

  @Test
  void a_volume_of_unknown_size_limits_nothing(@TempDir Path directory) {
    DiskSpace disk = DiskSpace.of(directory.resolve("missing"));

    assertThat(disk.lowBytes()).isZero();
    assertThat(disk.stateBufferBytes(64 << 20)).isEqualTo(64 << 20);
  }
}
