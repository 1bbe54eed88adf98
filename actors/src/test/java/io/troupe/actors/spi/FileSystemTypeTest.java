package io.troupe.actors.spi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileSystemTypeTest {
  private static final String MOUNTS =
      """
      21 20 254:32 / /early rw - xfs /dev/vdc rw
      20 1 0:40 / / rw,relatime master:1 - overlay overlay rw,lowerdir=/a:/b
      22 20 254:16 / /data rw shared:2 master:3 - ext4 /dev/vdb rw
      23 20 254:48 / /covered rw - ext4 /dev/vdd rw
      24 23 0:41 / /covered rw - tmpfs tmpfs rw
      25 22 0:42 / /data/my\\040cache rw - tmpfs tmpfs rw
      26 20 254:64 / /hidden/bank rw - ext4 /dev/vde rw
      27 20 0:43 / /hidden rw - tmpfs tmpfs rw
      28 20 0:44 / /remote rw - autofs systemd-1 rw
      29 28 0:45 / /remote rw - nfs4 server:/bank rw
      """;

  @ParameterizedTest
  @CsvSource({
    "/data, ext4, true",
    "/data/bank, ext4, true",
    "/early/bank, xfs, true",
    "/database, overlay, false",
    "/covered/bank, tmpfs, false",
    "/hidden/bank, tmpfs, false",
    "/remote/bank, nfs4, true",
    "/data/my cache/bank, tmpfs, false"
  })
  void the_mount_that_no_other_hides_holds_a_path(String path, String name, boolean lasts) {
    FileSystemType type = FileSystemType.in(MOUNTS, path).orElseThrow();

    assertThat(type.name()).isEqualTo(name);
    assertThat(type.loss().isEmpty()).isEqualTo(lasts);
  }
}
