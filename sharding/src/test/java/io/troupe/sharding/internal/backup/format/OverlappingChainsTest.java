package io.troupe.sharding.internal.backup.format;

import static io.troupe.sharding.internal.backup.format.WrittenBackups.STORE;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.at;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.id;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.state;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.withPiece;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import io.troupe.sharding.internal.proto.ring.EndBackup;
import io.troupe.sharding.internal.proto.ring.GoodBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A full backup of the hour 3 is being written, and the old chain has gone on to the hour 5. */
class OverlappingChainsTest {
  private static final Path GOLDEN =
      Path.of("src/test/resources/golden/backup-level-4-overlap.txt");

  private final WrittenBackups backups;
  private final Catalog catalog;
  private final BackupWriter slow;
  private final Manifest ofHour2;
  private final Manifest ofHour4;
  private final Manifest ofHour5;

  OverlappingChainsTest(@TempDir Path directory) throws IOException {
    backups = new WrittenBackups(directory);
    catalog = new Catalog(backups.target);
    ofHour2 = backups.increment(backups.full(1), 2);
    slow = withPiece(BackupWriter.full(backups.target, STORE, backups.random));
    slow.overlapAfter(ofHour2);
    ofHour4 = during(slow, ofHour2, 4);
    ofHour5 = during(slow, ofHour4, 5);
  }

  private Manifest during(BackupWriter other, Manifest parent, int hours) throws IOException {
    BackupWriter writer = BackupWriter.increment(backups.target, parent, backups.random);
    writer.takeDuring(other.attemptName());
    writer.add(state("a", 1));
    return writer.complete(at(hours));
  }

  private Manifest before(int hours) throws IOException {
    return BackupChoice.lastBefore(Instant.ofEpochMilli(at(hours).getMillis()))
        .in(catalog, Optional.empty());
  }

  @Test
  void the_latest_moment_is_chosen_wherever_the_change_of_chains_is_interrupted()
      throws IOException {
    assertThat(List.of(before(3), before(5), before(99)))
        .containsExactly(ofHour2, ofHour4, ofHour5);

    Manifest full = slow.complete(at(3));
    assertThat(List.of(before(3), before(4), before(5), before(99)))
        .containsExactly(ofHour2, full, ofHour4, ofHour5);

    BackupWriter first = withPiece(BackupWriter.increment(backups.target, full, backups.random));
    first.overlapAfter(ofHour5);
    Manifest ofHour7 = during(first, ofHour5, 7);
    assertThat(List.of(before(4), before(5), before(99))).containsExactly(full, ofHour4, ofHour7);

    Manifest ofHour6 = first.complete(at(6));
    assertThat(List.of(before(6), before(7), before(99)))
        .containsExactly(ofHour5, ofHour6, ofHour7);

    Manifest ofSlowClock = backups.increment(ofHour6, 1);
    assertThat(before(99)).isEqualTo(ofSlowClock);
  }

  @Test
  void a_backup_without_a_manifest_that_may_be_later_is_not_passed_over() throws IOException {
    Manifest first = backups.increment(slow.complete(at(3)), 6);
    Files.delete(backups.manifest(first));
    assertThatThrownBy(() -> before(99))
        .hasMessageContainingAll(id(first), "--backup " + id(ofHour5));

    Files.delete(backups.piece(first));
    Files.delete(backups.manifest(ofHour5));
    assertThatThrownBy(() -> before(99))
        .hasMessageContainingAll(id(ofHour5), "--backup " + id(ofHour4));

    Files.delete(backups.manifest(ofHour4));
    assertThatThrownBy(() -> before(99))
        .hasMessageContainingAll(id(ofHour5), "--backup " + STORE + "-2.0");
  }

  @Test
  void the_old_chain_is_kept_while_it_has_the_latest_moment() throws IOException {
    Manifest full = slow.complete(at(3));
    long muchLater = at(99).getMillis();
    assertThat(Retention.apply(backups.target, STORE, Duration.ofHours(1), muchLater)).isEmpty();

    backups.increment(full, 6);
    assertThat(Retention.apply(backups.target, STORE, Duration.ofHours(1), muchLater)).hasSize(1);
    assertThat(before(5)).isEqualTo(full);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_old_chain_is_kept_if_the_increment_that_has_passed_it_is_lost(boolean isPiece)
      throws IOException {
    Manifest first = backups.increment(slow.complete(at(3)), 6);
    backups.increment(first, 7);
    Files.delete(isPiece ? backups.piece(first) : backups.manifest(first));
    long muchLater = at(99).getMillis();
    assertThat(Retention.apply(backups.target, STORE, Duration.ofHours(1), muchLater)).isEmpty();

    backups.full(8);
    assertThat(Retention.apply(backups.target, STORE, Duration.ofHours(1), muchLater)).hasSize(2);
  }

  /** A node that was paused goes on with its full backup, after another has taken the lock over. */
  @Test
  void a_full_backup_that_ends_late_does_not_hide_the_later_increment_of_another_node()
      throws IOException {
    slow.abandon();
    BackupWriter paused = BackupWriter.full(backups.target, STORE, backups.random);
    Manifest later =
        BackupWriter.increment(backups.target, ofHour5, backups.random).complete(cut(7, 7));
    Manifest full = paused.complete(cut(6, 6));

    assertThat(List.of(before(7), before(99))).containsExactly(full, later);
    assertThat(Retention.apply(backups.target, STORE, Duration.ofHours(1), at(99).getMillis()))
        .isEmpty();
  }

  @Test
  void an_increment_that_ends_late_does_not_hide_the_later_full_backup_of_another_node()
      throws IOException {
    Manifest full = slow.complete(cut(7, 7));
    BackupWriter.increment(backups.target, ofHour5, backups.random).complete(cut(6, 6));

    assertThat(before(99)).isEqualTo(full);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void neither_a_slow_clock_nor_old_disks_hide_a_new_chain(boolean isClock) throws IOException {
    slow.abandon();
    BackupWriter.increment(backups.target, ofHour5, backups.random).complete(cut(7, 7));
    Manifest full =
        BackupWriter.full(backups.target, STORE, backups.random)
            .complete(isClock ? cut(1, 8) : cut(8, 1));

    assertThat(before(99)).isEqualTo(full);
  }

  private static Moment cut(int hours, long generation) {
    return at(hours).toBuilder()
        .setPosition(CutPosition.newBuilder().addGenerations(generation).build().toByteString())
        .build();
  }

  @Test
  void the_manifests_and_the_report_to_the_ring_are_those_of_the_golden_file() throws IOException {
    EndBackup report =
        EndBackup.newBuilder()
            .setGood(GoodBackup.newBuilder().setMillis(2))
            .setGoesOn(true)
            .build();
    List<byte[]> golden =
        Files.readAllLines(GOLDEN).stream()
            .map(line -> HexFormat.of().parseHex(line.split(" ")[1]))
            .toList();

    assertSameManifest(ofHour4, golden.get(0));
    assertSameManifest(slow.complete(at(3)), golden.get(1));
    assertThat(report.toByteArray()).isEqualTo(golden.get(2));
  }

  private static void assertSameManifest(Manifest written, byte[] golden) throws IOException {
    assertThat(WrittenBackups.withoutVersion(written))
        .isEqualTo(
            WrittenBackups.withoutVersion(ObjectFraming.open("golden", golden, Manifest.parser())));
  }
}
