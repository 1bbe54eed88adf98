package io.troupe.actors.spi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileSystemTypeTest {
  private static final String MOUNTS =
      """
      /dev/vdc /early xfs rw 0 0
      overlay / overlay rw,lowerdir=/a:/b 0 0
      /dev/vdb /data ext4 rw 0 0
      /dev/vdd /covered ext4 rw 0 0
      tmpfs /covered tmpfs rw 0 0
      tmpfs /data/my\\040cache tmpfs rw 0 0
      """;

  @ParameterizedTest
  @CsvSource({
    "/data, ext4, true",
    "/data/bank, ext4, true",
    "/early/bank, xfs, true",
    "/database, overlay, false",
    "/covered/bank, tmpfs, false",
    "/data/my cache/bank, tmpfs, false"
  })
  void the_deepest_and_latest_mount_holds_a_path(String path, String name, boolean lasts) {
    FileSystemType type = FileSystemType.in(MOUNTS, path).orElseThrow();

    assertThat(type.name()).isEqualTo(name);
    assertThat(type.loss().isEmpty()).isEqualTo(lasts);
  }
}
