package io.troupe.sharding.internal.backup.format;

import static io.troupe.sharding.internal.backup.format.WrittenBackups.STORE;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.at;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.id;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.state;
import static io.troupe.sharding.internal.backup.format.WrittenBackups.withPiece;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.Directories;
import io.troupe.sharding.Backups;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DeletedSnapshots;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.Erased;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.Piece;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.ByteString;

/** The objects of backups, and what is made of bad ones. */
class BackupFormatTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/backup-1.txt");

  private final WrittenBackups backups;
  private final Catalog catalog;
  private final URI uri;

  BackupFormatTest(@TempDir Path directory) {
    this.backups = new WrittenBackups(directory);
    this.catalog = new Catalog(backups.target);
    this.uri = directory.toUri();
  }

  private static List<BackupRecord> ofEachKind() {
    Serialized object =
        Serialized.newBuilder()
            .setSerializerId(9)
            .setManifest("m")
            .setPayload(ByteString.copyFromUtf8("x"))
            .build();
    Event.Builder event =
        Event.newBuilder()
            .setSequenceNr(3)
            .setTimestamp(33)
            .setManifest("e")
            .addTags("red")
            .setEvent(object)
            .setMetadata(object);
    return Stream.of(
            BackupRecord.newBuilder()
                .setHistory(
                    History.newBuilder()
                        .setPersistenceId("a|1")
                        .setHighest(3)
                        .setDeletedTo(2)
                        .addEvents(
                            EventRecord.newBuilder()
                                .setEvent(event)
                                .setPrevious(2)
                                .setWriter("w")
                                .setOffset(77))),
            BackupRecord.newBuilder()
                .setSnapshot(
                    SavedSnapshot.newBuilder()
                        .setPersistenceId("a|1")
                        .setSnapshot(
                            Snapshot.newBuilder()
                                .setSequenceNr(2)
                                .setTimestamp(22)
                                .setState(object)
                                .setMetadata(object))),
            BackupRecord.newBuilder()
                .setDeletedSnapshots(
                    DeletedSnapshots.newBuilder()
                        .setPersistenceId("a|1")
                        .setFrom(1)
                        .setTo(9)
                        .addKept(2)),
            BackupRecord.newBuilder()
                .setState(
                    DurableState.newBuilder()
                        .setPersistenceId("b|1")
                        .setState(
                            StateRecord.newBuilder()
                                .setRevision(4)
                                .setTimestamp(44)
                                .setTag("t")
                                .setState(object)
                                .setOffset(78))),
            BackupRecord.newBuilder()
                .setRemembered(
                    RememberedEntity.newBuilder()
                        .setType("a")
                        .setEntityId("1")
                        .setIsForgotten(true)),
            BackupRecord.newBuilder().setErased(Erased.newBuilder().setHash(IdHashes.of("c|1"))),
            BackupRecord.newBuilder().setErased(Erased.newBuilder().setHash(IdHashes.of("c", "1"))))
        .map(BackupRecord.Builder::build)
        .toList();
  }

  /** {@code -Dtests.golden.write=true} writes the file if it is missing. */
  @Test
  void a_chain_has_the_same_objects_as_ever_and_is_read_back() throws IOException {
    BackupWriter writer = BackupWriter.increment(backups.target, backups.full(1), backups.random);
    for (BackupRecord record : ofEachKind()) {
      writer.add(record);
    }
    Manifest increment =
        writer.complete(
            at(2).toBuilder()
                .setPassedOffset(99)
                .setClockShift(5)
                .setPosition(ByteString.copyFromUtf8("p"))
                .build());

    backups.assertObjectsAre(GOLDEN.resolveSibling("backup-7.txt"));
    backups.assertSameBackupsAs(GOLDEN);
    assertThat(catalog.find(STORE + "-1.1")).isEqualTo(increment);
    assertThat(catalog.records(increment, 0)).isEqualTo(ofEachKind().subList(5, 7));
    assertThat(catalog.records(increment, 1)).isEqualTo(ofEachKind().subList(0, 5));
  }

  @Test
  void a_chain_of_format_1_gets_an_increment_in_the_newest_format() throws IOException {
    for (String line : Files.readAllLines(GOLDEN)) {
      backups.target.create(line.split(" ")[0], HexFormat.of().parseHex(line.split(" ")[1]));
    }
    Manifest old = WrittenBackups.newestIn(backups.target).orElseThrow();

    Manifest next = backups.increment(old, 3);

    assertThat(ObjectFraming.versionIn(Files.readAllBytes(backups.manifest(next)))).isEqualTo(7);
    assertThat(catalog.parentOf(next)).isEqualTo(old);
    assertThat(WrittenBackups.newestIn(backups.target)).contains(next);
    assertThat(backups.problems()).isEmpty();
  }

  @Test
  void pieces_are_bounded_and_a_small_increment_has_two_objects() throws IOException {
    BackupWriter writer = BackupWriter.full(backups.target, STORE, backups.random);
    for (int i = 0; i < 9; i++) {
      writer.add(state("id " + i, 1_000_000));
    }
    Manifest full = writer.complete(at(1));
    assertThat(full.getPiecesList()).map(Piece::getRecords).containsExactly(4, 4, 1);

    Manifest small = backups.increment(full, 2);
    assertThat(backups.objects()).hasSize(4 + 2);
    BackupWriter.increment(backups.target, small, backups.random).complete(at(3));
    assertThat(backups.objects()).hasSize(4 + 2 + 1);
    assertThat(backups.problems()).isEmpty();
  }

  @Test
  void every_changed_byte_and_every_truncation_of_any_object_is_one_problem_that_names_it()
      throws IOException {
    backups.increment(backups.full(1), 2);
    for (String name : backups.objects()) {
      Path file = backups.directory.resolve(name);
      byte[] whole = Files.readAllBytes(file);
      List<byte[]> variants = new ArrayList<>();
      variants.add(Arrays.copyOf(whole, whole.length + 1));
      for (int at = 0; at < whole.length; at++) {
        byte[] changed = whole.clone();
        changed[at] ^= (byte) (1 << at % 8);
        variants.add(changed);
        variants.add(Arrays.copyOf(whole, at));
      }
      for (byte[] variant : variants) {
        Files.write(file, variant);
        assertThat(backups.problems())
            .singleElement()
            .asString()
            .contains(name)
            .containsAnyOf("damaged", "truncated");
      }
      Files.write(file, whole);
    }
    assertThat(backups.problems()).isEmpty();
  }

  @Test
  void a_missing_or_foreign_piece_spoils_its_backup_and_the_later_ones_only() throws IOException {
    Manifest full = backups.full(1);
    Manifest first = backups.increment(full, 2);
    Manifest second = backups.increment(first, 3);

    Files.delete(backups.piece(first));
    assertThat(Backups.verify(uri, id(second), progress -> {}))
        .singleElement()
        .asString()
        .startsWith(id(first))
        .endsWith("is missing");
    Files.copy(backups.piece(full), backups.piece(first));
    assertThat(backups.problems()).singleElement().asString().endsWith("belongs to another backup");
    assertThat(Backups.verify(uri, id(full), progress -> {})).isEmpty();
  }

  @Test
  void no_increment_builds_on_a_chain_that_lacks_a_part() throws IOException {
    Manifest full = backups.full(1);
    Manifest middle = backups.increment(full, 2);
    Manifest last = backups.increment(middle, 3);

    for (Manifest backup : List.of(full, middle, last)) {
      for (Path file : List.of(backups.piece(backup), backups.manifest(backup))) {
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, new byte[1]);
        assertThat(WrittenBackups.newestIn(backups.target)).as("with %s cut off", file).isEmpty();
        Files.write(file, whole);
      }
    }
    assertThat(WrittenBackups.newestIn(backups.target)).contains(last);
    Files.delete(backups.piece(full));
    assertThat(WrittenBackups.newestIn(backups.target)).isEmpty();
  }

  @Test
  void a_manifest_that_is_missing_renamed_or_of_another_chain_is_found(@TempDir Path elsewhere)
      throws IOException {
    Manifest full = backups.full(1);
    Manifest increment = backups.increment(full, 2);

    Files.delete(backups.manifest(full));
    assertThat(backups.problems()).singleElement().asString().endsWith("0.manifest is missing");
    assertThat(WrittenBackups.newestIn(backups.target)).isEmpty();

    Files.copy(backups.manifest(increment), backups.manifest(full));
    assertThat(backups.problems())
        .singleElement()
        .asString()
        .endsWith("another backup, " + id(increment));

    WrittenBackups others = new WrittenBackups(elsewhere);
    Files.write(backups.manifest(full), Files.readAllBytes(others.manifest(others.full(5))));
    assertThat(backups.problems()).singleElement().asString().contains("does not continue");
    assertThatThrownBy(() -> catalog.chainTo(increment)).hasMessageContaining("does not continue");
  }

  @Test
  void a_lost_last_manifest_looks_like_an_interrupted_backup_and_both_are_named()
      throws IOException {
    Manifest full = backups.full(1);
    Manifest lost = backups.increment(full, 2);
    assertThat(catalog.incomplete()).isEmpty();

    Files.delete(backups.manifest(lost));
    WrittenBackups.withPiece(BackupWriter.full(backups.target, STORE, backups.random));
    assertThat(catalog.incomplete()).containsExactly(id(lost), STORE + "-2.0");
    assertThat(backups.problems()).isEmpty();

    backups.increment(full, 3);
    assertThat(catalog.incomplete()).containsExactly(STORE + "-2.0");
  }

  @Test
  void a_later_format_is_named_and_neither_passed_over_nor_continued() throws IOException {
    Manifest full = backups.full(1);
    Path file = backups.manifest(backups.increment(full, 2));
    ByteBuffer later = ByteBuffer.wrap(Files.readAllBytes(file)).putInt(8, 9);
    CRC32C crc = new CRC32C();
    crc.update(later.array(), 0, later.limit() - 4);
    Files.write(file, later.putInt(later.limit() - 4, (int) crc.getValue()).array());

    List<String> unreadable = new ArrayList<>();
    assertThat(Backups.list(uri, unreadable::add)).containsExactly(Manifests.describe(full));
    assertThat(unreadable)
        .singleElement()
        .asString()
        .contains("has format 9, but this release reads formats 1 to 8");
    assertThatThrownBy(() -> catalog.lastBefore(Instant.MAX)).hasMessage(unreadable.get(0));
    assertThat(WrittenBackups.newestIn(backups.target)).isEmpty();
  }

  @Test
  void a_manifest_with_a_right_checksum_and_impossible_values_is_damaged() throws IOException {
    Manifest good = backups.full(1);
    for (Manifest.Builder bad :
        List.of(
            good.toBuilder().setAttempt("/../../elsewhere"),
            good.toBuilder().clearMoment(),
            good.toBuilder().setPieces(0, Piece.newBuilder().setBytes(-2)))) {
      Files.write(backups.manifest(good), ObjectFraming.wrap(bad.build(), ObjectFraming.VERSION));
      assertThat(backups.problems()).singleElement().asString().endsWith("impossible values");
    }
  }

  @Test
  void a_record_of_a_later_release_is_not_left_out() throws IOException {
    BackupWriter writer = BackupWriter.full(backups.target, STORE, backups.random);
    writer.add(BackupRecord.parseFrom(new byte[] {15 << 3 | 2, 0}));
    writer.complete(at(1));

    assertThat(backups.problems())
        .singleElement()
        .asString()
        .endsWith("use a later release of Troupe");
  }

  @Test
  void stray_files_are_ignored_and_kept() throws IOException {
    Manifest old = backups.full(1);
    List<Path> strays =
        Stream.of(
                ".DS_Store",
                "lost+found/#12",
                "notes.txt",
                STORE + "-1/.DS_Store",
                STORE + "-1/000000001.manifest.bak",
                STORE + "-99999999999/000000000.manifest",
                "copy/" + BackupId.of(old).manifest())
            .map(backups.directory::resolve)
            .toList();
    for (Path stray : strays) {
      Files.createDirectories(stray.getParent());
      Files.writeString(stray, "stray");
    }
    Manifest newer = backups.full(100);

    assertThat(backups.problems()).isEmpty();
    Retention.apply(backups.target, STORE, Duration.ofHours(1), at(100).getMillis());
    assertThat(backups.ids()).containsExactly(id(newer));
    assertThat(strays).allMatch(Files::exists);
  }

  @Test
  void the_last_backup_is_found_by_its_count_whatever_the_clocks_said() throws IOException {
    Manifest full = backups.full(1);
    Manifest increment = backups.increment(full, 5);
    NewestChain chain = new NewestChain(STORE);
    assertThat(chain.look(backups.target, Assertions::fail))
        .contains(new NewestChain.Ends(full, increment));
    Manifest second = backups.full(4);

    assertThat(chain.look(backups.target, Assertions::fail))
        .contains(new NewestChain.Ends(second, second));
    assertThat(catalog.lastBefore(Instant.MAX)).isEqualTo(second);
    assertThat(catalog.lastBefore(Instant.ofEpochMilli(at(4).getMillis()))).isEqualTo(full);
    assertThatThrownBy(() -> catalog.lastBefore(Instant.EPOCH))
        .hasMessageEndingWith("has no backup before 1970-01-01T00:00:00Z");
    assertThatThrownBy(() -> catalog.find("../" + id(full)))
        .hasMessageContaining("has no backup with the id");
  }

  @Test
  void between_the_backups_of_two_stores_the_operator_must_choose() throws IOException {
    Manifest one = backups.full(1);
    Manifest other = backups.full(STORE + 1, 3);

    assertThat(backups.ids()).containsExactly(id(one), id(other));
    assertThatThrownBy(() -> catalog.lastBefore(Instant.MAX))
        .hasMessageContainingAll("2 clusters", id(one), id(other));
    assertThat(catalog.lastBefore(Instant.ofEpochMilli(at(2).getMillis()))).isEqualTo(one);
    assertThat(WrittenBackups.newestIn(backups.target)).contains(one);
  }

  @Test
  void of_two_backups_at_once_the_first_to_complete_exists_and_the_other_leaves_nothing()
      throws IOException {
    BackupWriter slow = withPiece(BackupWriter.full(backups.target, STORE, backups.random));
    assertThat(backups.ids()).isEmpty();
    Manifest fast = backups.full(1);

    assertThatThrownBy(() -> slow.complete(at(2)))
        .hasMessageStartingWith("another backup ran at the same time");
    slow.abandon();
    assertThat(WrittenBackups.newestIn(backups.target)).contains(fast);
    assertThat(backups.objects()).hasSize(2);
    assertThat(backups.problems()).isEmpty();
  }

  @Test
  void a_backup_that_met_a_full_target_never_completes() throws IOException {
    FaultyTarget full = new FaultyTarget(backups.target, ".piece", Fault.FULL);
    BackupWriter writer = BackupWriter.full(full, STORE, backups.random);

    assertThatThrownBy(() -> withPiece(writer)).hasMessage("No space left on device");
    assertThatThrownBy(() -> writer.complete(at(1))).hasMessageContaining("has ended");
    assertThat(backups.problems())
        .containsExactly("the directory " + backups.directory + " has no backup");
  }

  @Test
  void a_manifest_whose_answer_was_lost_keeps_its_pieces() throws IOException {
    BackupWriter writer =
        BackupWriter.full(
            new FaultyTarget(backups.target, ".manifest", Fault.LOST_ANSWER),
            STORE,
            backups.random);
    writer.add(state("a", 1));

    assertThatThrownBy(() -> writer.complete(at(1))).hasMessage("timed out");
    writer.abandon();
    assertThat(backups.problems()).isEmpty();
  }

  @Test
  void an_upload_that_the_target_repeats_counts() throws IOException {
    BackupWriter writer =
        BackupWriter.full(
            new FaultyTarget(backups.target, "", Fault.REPEATED), STORE, backups.random);
    writer.add(state("a", 1));
    writer.complete(at(1));

    assertThat(backups.problems()).isEmpty();
  }

  @Test
  void a_backup_whose_piece_or_parent_was_deleted_meanwhile_never_completes() throws IOException {
    BackupWriter writer = withPiece(BackupWriter.full(backups.target, STORE, backups.random));
    backups.target.delete(backups.objects().get(0));
    assertThatThrownBy(() -> writer.complete(at(1)))
        .hasMessageContaining("was deleted or changed meanwhile");

    Manifest parent = backups.full(1);
    Files.delete(backups.manifest(parent));
    assertThatThrownBy(() -> backups.increment(parent, 2))
        .hasMessageEndingWith("0.manifest is missing");
    assertThat(backups.ids()).isEmpty();
  }

  @Test
  void a_target_that_is_no_directory_gets_one_message() throws IOException {
    Path file = Files.writeString(backups.directory.resolve("file"), "mine");

    assertThatThrownBy(() -> Backups.list(file.toUri(), any -> {}))
        .hasMessageEndingWith(file + " is not a directory");
    assertThatThrownBy(() -> Targets.open(file.toUri()).create("a/b", new byte[1]))
        .hasMessage(
            "cannot write a/b to the directory " + file + ": " + file + " is not a directory");
    assertThat(file).hasContent("mine");
    for (String wrong : List.of("file:backups", "file://var/backups", "file:///backups?x", "")) {
      assertThatThrownBy(() -> Targets.open(URI.create(wrong)))
          .hasMessageContaining("file:///var/backups");
    }
    assertThatThrownBy(() -> Targets.open(URI.create("tape:///backups")))
        .hasMessage("no target has the scheme 'tape': use file");
    assertThatThrownBy(() -> Targets.open(URI.create("s3://bucket")))
        .hasMessageContaining("troupe-s3");
  }

  @Test
  void list_and_verify_need_no_class_of_pekko() throws Exception {
    backups.increment(backups.full(1), 2);
    URL[] own =
        Stream.of(Backups.class, Manifest.class, Directories.class, ByteString.class)
            .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
            .toArray(URL[]::new);
    Consumer<Object> ignore = any -> {};

    try (URLClassLoader loader = new URLClassLoader(own, ClassLoader.getPlatformClassLoader())) {
      Class<?> alone = loader.loadClass(Backups.class.getName());
      assertThat(
              (List<?>)
                  alone.getMethod("list", URI.class, Consumer.class).invoke(null, uri, ignore))
          .hasSize(2);
      assertThat(
              (List<?>)
                  alone.getMethod("verify", URI.class, Consumer.class).invoke(null, uri, ignore))
          .isEmpty();
    }
  }

  private enum Fault {
    FULL,
    LOST_ANSWER,
    REPEATED
  }

  /** Has a fault whenever it creates an object whose name has an ending. */
  private record FaultyTarget(BackupTarget target, String ending, Fault fault)
      implements BackupTarget {
    @Override
    public boolean create(String name, byte[] content, int length) throws IOException {
      if (name.endsWith(ending)) {
        if (fault == Fault.FULL) {
          throw new IOException("No space left on device");
        }
        target.create(name, content, length);
        if (fault == Fault.LOST_ANSWER) {
          throw new IOException("timed out");
        }
      }
      return target.create(name, content, length);
    }

    @Override
    public Optional<InputStream> read(String name) throws IOException {
      return target.read(name);
    }

    @Override
    public List<Entry> list(String prefix) throws IOException {
      return target.list(prefix);
    }

    @Override
    public void delete(String name) throws IOException {
      target.delete(name);
    }
  }
}
