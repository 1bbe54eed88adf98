package io.troupe.sharding.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.DiskSpace;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Others have nearly filled a volume of 32 GiB. */
class DiskReserveTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "auto, 0, 1638, ENOUGH",
    "auto, 0, 511, SHORT",
    "auto, 0, 255, FULL",
    "auto, 20, 532, ENOUGH",
    "auto, 20, 531, SHORT",
    "128 MiB, 20, 128, ENOUGH",
    "10 GiB, 0, 10000, SHORT"
  })
  void the_reserve_follows_the_store_unless_it_is_set(
      String setting, long storedMib, long freeMib, OwnRoom.Level level) throws IOException {
    DiskReserve reserve = reserve(setting);
    DiskSpace disk = new DiskSpace(freeMib << 20, 32L << 30);
    reserve.applyTo(disk, 0);
    Path table = Files.createDirectory(directory.resolve("db")).resolve("table");
    try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
      file.setLength(storedMib << 20);
    }
    long later = Duration.ofSeconds(1).toNanos();

    assertThat(new OwnRoom().look(reserve.applyTo(disk, later), false, later)).isEqualTo(level);
  }

  @Test
  void a_large_store_needs_no_more_than_the_cap() {
    assertThat(new DiskSpace(0, 32L << 30).forStoreOf(20L << 30).reserveBytes())
        .isEqualTo(2L << 30);
  }

  @Test
  void a_reserve_in_which_no_engine_can_work_is_refused() {
    assertThatThrownBy(() -> reserve("1 MiB"))
        .hasMessageContainingAll("troupe.sharding.disk-reserve", "auto", "128 MiB");
  }

  private DiskReserve reserve(String setting) {
    return new DiskReserve(
        ConfigFactory.parseString("troupe.sharding.disk-reserve = " + setting),
        List.of(directory, directory.resolve("missing")));
  }
}
