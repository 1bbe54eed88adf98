package io.troupe.sharding.internal.admin.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ring.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks of one node, on the facts of machines that a test cannot have. */
class DoctorChecksTest {

  private static final String LIMITS =
      """
      Limit                     Soft Limit           Hard Limit           Units
      Max processes             96404                96404                processes
      Max open files            %-20s 524288               files
      """;

  /** A machine that suits production, until a test changes it. */
  private static final class Facts {
    String fileSystem = "ext4";
    String limits = LIMITS.formatted("65536");
    long storedBytes;
    List<String> collectors = List.of("G1 Young Generation", "G1 Old Generation");
    long heapBytes = 1L << 30;
    OptionalLong memoryLimit = OptionalLong.of(2L << 30);
    int cores = 4;
    OptionalLong coresOfHost = OptionalLong.empty();
  }

  private static Results check(Consumer<Facts> change) {
    Facts it = new Facts();
    change.accept(it);
    Results results = new Results();
    MachineChecks.run(
        new Machine(
            Optional.ofNullable(it.fileSystem),
            Optional.ofNullable(it.limits),
            it.storedBytes,
            it.collectors,
            it.heapBytes,
            Math.min(it.heapBytes / 4, 256 << 20),
            it.memoryLimit,
            it.cores,
            it.coresOfHost),
        results);
    return results;
  }

  private static List<String> codes(Consumer<Facts> change) {
    Results results = check(change);
    assertThat(results.unchecked()).isEmpty();
    return results.findings().stream().map(Finding::code).toList();
  }

  @Test
  void data_that_is_on_no_local_disk_is_named_with_its_file_system() {
    for (String type :
        List.of(
            "nfs",
            "nfs4",
            "cifs",
            "smb3",
            "autofs",
            "virtiofs",
            "vboxsf",
            "lustre",
            "fuse",
            "fuseblk",
            "fuse.juicefs")) {
      assertThat(check(it -> it.fileSystem = type).findings())
          .singleElement()
          .asString()
          .contains("unsafe-file-system", "on " + type, "troupe.data-dir");
    }
    for (String type : List.of("ext4", "xfs", "zfs", "btrfs", "apfs", "NTFS")) {
      assertThat(codes(it -> it.fileSystem = type)).isEmpty();
    }
  }

  @Test
  void the_limit_of_open_files_must_grow_with_the_data() {
    assertThat(codes(it -> it.limits = LIMITS.formatted("1024")))
        .containsExactly("too-few-open-files");
    assertThat(codes(it -> it.limits = LIMITS.formatted("unlimited"))).isEmpty();
    assertThat(codes(it -> it.limits = LIMITS.formatted("8192"))).isEmpty();
    assertThat(
            codes(it -> {
              it.limits = LIMITS.formatted("8192");
              it.storedBytes = 200L << 30;
            }))
        .containsExactly("too-few-open-files");
  }

  @Test
  void the_heap_and_the_native_memory_must_fit_into_the_container() {
    assertThat(check(it -> it.memoryLimit = OptionalLong.of(1_280 << 20)).findings())
        .singleElement()
        .asString()
        .contains("too-little-memory", "1280 MiB", "1024 MiB for its heap", "256 MiB for RocksDB");
    assertThat(codes(it -> it.memoryLimit = OptionalLong.empty())).isEmpty();
    assertThat(
            codes(it -> {
              it.heapBytes = 128 << 20;
              it.memoryLimit = OptionalLong.of(384 << 20);
            }))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "0::/, memory.max, 512, 512",
    "0::/, memory.max, max, -1",
    "0::/system.slice/bank.service, system.slice/memory.max, 512, 512",
    "0::/system.slice/bank.service, user.slice/memory.max, 512, -1",
    "4:memory:/docker/1f, memory/memory.limit_in_bytes, 512, 512",
    "4:memory:/docker/1f, memory/docker/1f/memory.limit_in_bytes, 9223372036854771712, -1"
  })
  void the_limit_of_memory_is_that_of_the_control_group_or_of_one_above(
      String groups, String file, String content, long limit, @TempDir Path root)
      throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), content + "\n");

    assertThat(Machine.memoryLimit("3:cpuset:/\n" + groups, root).orElse(-1)).isEqualTo(limit);
  }

  @Test
  void a_check_that_cannot_look_says_so() {
    Results results =
        check(it -> {
          it.limits = null;
          it.fileSystem = null;
          it.collectors = List.of();
        });

    assertThat(results.findings()).isEmpty();
    assertThat(results.unchecked())
        .extracting(Finding::code)
        .containsExactly("unsafe-file-system", "too-few-open-files", "serial-collector");
  }

  @Test
  void the_serial_collector_suits_only_a_small_heap() {
    List<String> serial = List.of("Copy", "MarkSweepCompact");

    assertThat(codes(it -> it.collectors = serial)).containsExactly("serial-collector");
    assertThat(
            codes(it -> {
              it.collectors = serial;
              it.heapBytes = 128 << 20;
            }))
        .isEmpty();
  }

  @Test
  void only_a_container_that_sees_all_cores_of_a_large_host_has_too_many() {
    assertThat(
            codes(it -> {
              it.cores = 96;
              it.coresOfHost = OptionalLong.of(96);
            }))
        .containsExactly("too-many-cores");
    assertThat(codes(it -> it.coresOfHost = OptionalLong.of(96))).isEmpty();
    assertThat(codes(it -> it.coresOfHost = OptionalLong.of(4))).isEmpty();
    assertThat(codes(it -> it.cores = 96)).isEmpty();
  }

  private static Config config(String settings) {
    return ConfigFactory.parseString(settings).withFallback(ConfigFactory.defaultReference());
  }

  private static int meaning(String key, String value) {
    return SettingChecks.shared(config(key + " = " + value)).get(key).meaning();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          troupe.sharding.down-after; 1m; 60 seconds; 61s
          troupe.sharding.max-object-bytes; 1m; 1048576; 2 MiB
          troupe.sharding.raft.leases; on; true; off
          troupe.sharding.founding-nodes; [a, b]; "b,a"; [a, c]
          troupe.sharding.shards; 7; "7"; 11
          troupe.sharding.replace-lost-disk-after; 1 minute; 60s; off
          troupe.sharding.bootstrap; command; "command"; automatic
          """)
  void two_spellings_of_one_value_are_no_difference(
      String key, String one, String same, String other) {
    assertThat(meaning(key, one)).isEqualTo(meaning(key, same)).isNotEqualTo(meaning(key, other));
  }
}
