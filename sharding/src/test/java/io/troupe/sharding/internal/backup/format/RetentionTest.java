package io.troupe.sharding.internal.backup.format;

import static io.troupe.sharding.internal.backup.format.WrittenBackups.STORE;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.at;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.id;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.withPiece;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.backup.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetentionTest {
  private final WrittenBackups backups;

  RetentionTest(@TempDir Path directory) {
    this.backups = new WrittenBackups(directory);
  }

  private List<String> keepOneDayAt(int hours) throws IOException {
    return Retention.apply(backups.target, STORE, Duration.ofDays(1), at(hours).getMillis());
  }

  @Test
  void a_chain_is_deleted_whole_when_its_last_backup_is_old() throws IOException {
    Manifest old = backups.increment(backups.full(1), 2);
    Manifest needed = backups.full(3);
    Manifest recent = backups.increment(needed, 30);
    Manifest last = backups.full(31);

    assertThat(keepOneDayAt(40)).containsExactly(STORE + "-1");
    assertThat(backups.ids()).containsExactly(id(needed), id(recent), id(last));
    assertThat(backups.manifest(old).getParent()).doesNotExist();
    assertThat(backups.problems()).isEmpty();
  }

  @Test
  void the_last_good_chain_stays_however_old_it_is() throws IOException {
    backups.full(1);
    Manifest good = backups.full(2);
    Manifest damaged = backups.full(3);
    Files.write(backups.piece(damaged), new byte[1]);

    keepOneDayAt(1_000);
    assertThat(backups.ids()).containsExactly(id(good), id(damaged));

    Manifest newer = backups.full(4);
    keepOneDayAt(1_000);
    assertThat(backups.ids()).containsExactly(id(newer));
  }

  @Test
  void a_restored_cluster_leaves_the_chains_of_the_old_one_alone() throws IOException {
    backups.full(STORE * 10, 1);
    backups.full(STORE * 10, 2);
    List<String> ofOther = backups.objects();
    backups.full(3);
    backups.full(4);

    assertThat(keepOneDayAt(1_000)).containsExactly(STORE + "-1");
    assertThat(backups.objects()).containsAll(ofOther);
  }

  @Test
  void backups_that_are_under_way_are_not_harmed() throws IOException {
    Manifest full = backups.full(1);
    BackupWriter increment =
        withPiece(BackupWriter.increment(backups.target, full, backups.random));
    BackupWriter nextFull = withPiece(BackupWriter.full(backups.target, STORE, backups.random));

    keepOneDayAt(1_000);

    increment.complete(at(2));
    nextFull.complete(at(2));
    assertThat(backups.ids()).hasSize(3);
    assertThat(backups.problems()).isEmpty();
  }

  @Test
  void what_failed_backups_left_is_deleted_once_it_is_overtaken_or_a_day_old() throws IOException {
    withPiece(BackupWriter.full(backups.target, STORE, backups.random));
    Manifest full = backups.full(1);
    keepOneDayAt(1);
    assertThat(backups.objects()).hasSize(2);

    withPiece(BackupWriter.full(backups.target, STORE, backups.random));
    Files.createFile(Path.of(backups.piece(full) + "." + UUID.randomUUID() + ".tmp"));
    FileTime longAgo =
        FileTime.from(
            Files.getLastModifiedTime(backups.piece(full)).toInstant().minus(Duration.ofDays(2)));
    for (String name : backups.objects()) {
      Files.setLastModifiedTime(backups.directory.resolve(name), longAgo);
    }
    backups.increment(full, 2);
    keepOneDayAt(2);
    assertThat(backups.objects()).hasSize(4);
    assertThat(backups.problems()).isEmpty();
  }
}
