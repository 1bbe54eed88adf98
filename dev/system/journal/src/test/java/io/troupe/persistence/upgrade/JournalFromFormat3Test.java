package io.troupe.persistence.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.Directories;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.disk.DiskLoader;
import io.troupe.persistence.disk.DiskOp;
import io.troupe.persistence.disk.PowerLoss;
import io.troupe.persistence.disk.RecordedDisk;
import io.troupe.persistence.store.JournalReader;
import io.troupe.persistence.tools.JournalFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a journal that release 468f6c9 wrote, under faults. That an upgrade without faults keeps
 * all data is tested in the module {@code compatibility}.
 */
class JournalFromFormat3Test {
  private static final long SEED = Long.getLong("seed", 1);
  private static final Path STORED =
      Path.of("../../compatibility/src/test/resources/stored/468f6c9/journal-java.zip");

  private final Random random = new Random(SEED);
  @TempDir Path directory;
  private Path root;
  private Path journal;

  /** Runs under the {@link DiskLoader}. */
  record Upgrade(Path journal) implements Runnable {
    @Override
    public void run() {
      try {
        JournalFromFormat3.run(settings(journal));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    static JournalSettings settings(Path journal) {
      return new JournalSettings(journal, true, true, false, 1 << 20, 1 << 20, 1_000, 1 << 20);
    }
  }

  @BeforeEach
  void unpack() throws IOException {
    root = directory.resolve("disk");
    journal = root.resolve("journal");
    Directories.deleteAll(root);
    try (FileSystem zip = FileSystems.newFileSystem(STORED);
        Stream<Path> files = Files.walk(zip.getPath("journal"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = root.resolve(file.toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  private List<DiskOp> upgrade(RecordedDisk.Fault fault) throws Exception {
    try (RecordedDisk disk = RecordedDisk.at(root)) {
      disk.failBy(fault);
      DiskLoader.run(Upgrade.class.getName(), new Class<?>[] {Path.class}, journal);
      return disk.operations();
    }
  }

  /** Opens a journal, verifies it, and returns all that it holds. */
  private static byte[] content(Path journal) throws IOException {
    JournalReader.open(Upgrade.settings(journal)).close();
    assertThat(journal.resolve("upgrade-from-3")).doesNotExist();
    try (JournalFiles files = JournalFiles.open(journal)) {
      assertThat(files.verify((done, total) -> {})).isEmpty();
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      assertThat(files.exportTo(out, (done, total) -> {})).isEqualTo(120);
      return out.toByteArray();
    }
  }

  private String marker() throws IOException {
    return new String(DurableFile.readAll(journal.resolve("store")), UTF_8);
  }

  @Test
  void a_power_loss_during_the_upgrade_loses_nothing() throws Exception {
    losePower(/* oneIn= */ 40, 1);
  }

  @Test
  @Tag("soak")
  void a_power_loss_after_any_operation_of_the_upgrade_loses_nothing() throws Exception {
    losePower(/* oneIn= */ 1, 2);
  }

  private void losePower(int oneIn, int times) throws Exception {
    byte[] identity = Files.readAllBytes(journal.resolve("identity"));
    List<DiskOp> operations = upgrade(RecordedDisk.Fault.NONE);
    byte[] expected = content(journal);
    int first = operations.indexOf(new DiskOp.Mark(RecordedDisk.LOADED)) + 1;
    Path crashed = directory.resolve("crashed");
    for (int at = first + random.nextInt(oneIn); at <= operations.size(); at += oneIn) {
      for (int i = 0; i < times; i++) {
        // With Names.ANY, LevelDB's own deletions can overtake its manifest at any start.
        PowerLoss.Names names = PowerLoss.Names.values()[random.nextInt(3)];
        PowerLoss.leave(operations.subList(0, at), names, random, crashed);
        try {
          assertThat(content(crashed.resolve("journal"))).isEqualTo(expected);
          assertThat(crashed.resolve("journal/identity")).hasBinaryContent(identity);
        } catch (AssertionError | IOException | RuntimeException failed) {
          throw new AssertionError(
              "-Dseed=" + SEED + ", " + names + ", after " + operations.get(at - 1), failed);
        }
        Directories.deleteAll(crashed);
      }
    }
  }

  @Test
  void the_journal_tool_finishes_an_upgrade_that_was_interrupted_after_the_old_files_were_removed()
      throws Exception {
    assertThatThrownBy(() ->
        upgrade((operation, name) ->
            Files.exists(journal.resolve("high-water"))
                ? Optional.empty()
                : Optional.of(new RecordedDisk.NoSpace())));
    assertThat(marker()).contains("removing the old files");

    JournalFiles.open(journal).close();

    assertThat(content(journal)).isNotEmpty();
  }

  @Test
  void a_full_disk_leaves_the_old_journal_and_the_next_start_upgrades_it() throws Exception {
    assertThatThrownBy(() ->
            upgrade((operation, name) ->
                operation instanceof DiskOp.Write && name.startsWith("journal/upgrade-from-3/log")
                    ? Optional.of(new RecordedDisk.NoSpace())
                    : Optional.empty()))
        .hasStackTraceContaining("the disk needs room for a copy");

    assertThat(marker()).isEqualTo("format=3\n");
    assertThat(journal.resolve("upgrade-from-3")).doesNotExist();
    assertThat(content(journal)).isNotEmpty();
  }

  @Test
  void a_journal_that_lacks_a_file_or_has_altered_bytes_is_refused_and_keeps_its_format()
      throws Exception {
    Path table = new TreeMap<>(Manifest.tablesIn(journal.resolve("db"))).firstEntry().getValue();
    Path log = new TreeMap<>(Manifest.logsIn(journal.resolve("log"))).lastEntry().getValue();
    for (Path file : List.of(table, log, journal.resolve("high-water"))) {
      Files.delete(file);
      assertRefusedAsDamaged(file + " is missing");
      byte[] bytes = Files.readAllBytes(file);
      bytes[10] ^= 1;
      bytes[522] ^= 1;
      Files.write(file, bytes);
      assertRefusedAsDamaged(file + " is altered");
    }
  }

  private void assertRefusedAsDamaged(String what) throws IOException {
    assertThatThrownBy(() -> JournalFiles.open(journal).close(), what)
        .isInstanceOf(JournalException.Damaged.class);
    assertThat(marker()).isEqualTo("format=3\n");
    unpack();
  }

  @Test
  void a_journal_of_a_later_format_is_refused_untouched() throws Exception {
    DurableFile.write(journal.resolve("store"), out -> out.write("format=99\n".getBytes(UTF_8)));
    Map<Path, ByteBuffer> before = files();

    assertThatThrownBy(() -> JournalFiles.open(journal))
        .hasMessageContaining("found format=99; use the release of Troupe that wrote");

    assertThat(files()).isEqualTo(before);
  }

  @Test
  void a_backup_of_an_old_journal_names_its_format_and_leaves_it_alone() throws Exception {
    Map<Path, ByteBuffer> before = files();

    assertThatThrownBy(() -> JournalFiles.backup(journal, directory.resolve("copy"), (a, b) -> {}))
        .hasMessageContaining("found format=3; use the release of Troupe that wrote");

    assertThat(files()).isEqualTo(before);
  }

  /** Returns the content of all files but the lock, which has the number of the process. */
  private Map<Path, ByteBuffer> files() throws IOException {
    Map<Path, ByteBuffer> all = new TreeMap<>();
    try (Stream<Path> files = Files.walk(journal)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.put(file, ByteBuffer.wrap(Files.readAllBytes(file)));
      }
    }
    all.remove(journal.resolve("lock"));
    return all;
  }
}
