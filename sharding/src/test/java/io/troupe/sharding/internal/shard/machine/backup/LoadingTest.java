package io.troupe.sharding.internal.shard.machine.backup;

import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.remember;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.backup.format.MemoryTarget;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.base.LeaseIds;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.Erased;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.restore.Batch;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus.Stage;
import io.troupe.sharding.internal.proto.restore.Opening;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadIds;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.GuestCommands;
import io.troupe.sharding.internal.shard.machine.HeldLeases;
import io.troupe.sharding.internal.shard.machine.ViewCommands;
import io.troupe.sharding.internal.shard.machine.blocks.EventAddress;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.records.Guests;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import io.troupe.sharding.spi.BackupTarget;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import troupe.shaded.protobuf.ByteString;

/** A restore on state machines: what it refuses, and what others get meanwhile. */
class LoadingTest {
  private static final long NOW = 1_800_000_000_000L;
  private static final Writer WRITER = new Writer("writer", 1);

  private final Path backups;
  private final BackupTarget target;
  private final MachineStore old;
  private final MachineStore fresh;
  private final Random random = new Random(1);

  LoadingTest(@TempDir Path directory) throws IOException {
    this.backups = directory.resolve("backups");
    this.target = Targets.open(backups.toUri());
    this.old = new MachineStore(directory, 2, 1);
    this.fresh = new MachineStore(directory, 3, 2);
    for (int id = 0; id < 10; id++) {
      old.write("a|" + id, WRITER.append("a|" + id, 1, 2, "red"));
    }
  }

  @AfterEach
  void close() {
    old.close();
    fresh.close();
  }

  private Manifest backUp() throws IOException {
    return old.backUp(target, false, NOW, random);
  }

  private AdminResult<Backup> restore(BackupChoice choice) {
    return fresh.restore(target, choice, NOW, progress -> {});
  }

  private AdminResult<Backup> done(Manifest backup) throws IOException {
    return done(target, backup);
  }

  private static AdminResult<Backup> done(BackupTarget source, Manifest backup) throws IOException {
    return new AdminResult.Done<>(Manifests.describeWhole(new Catalog(source).chainTo(backup)));
  }

  @Test
  void a_restore_counts_the_records_and_bytes_of_the_whole_chain() throws IOException {
    Backup full = Manifests.describe(backUp());
    old.write("late", claim("late", 1, 1));
    old.write("late", putState("late", 1, 1, "state"));
    Backup increment = Manifests.describe(backUp());

    Backup restored = ((AdminResult.Done<Backup>) restore(BackupChoice.newest())).value();

    assertThat(restored.id()).isEqualTo(increment.id()).isNotEqualTo(full.id());
    assertThat(restored.records()).isEqualTo(full.records() + increment.records());
    assertThat(restored.bytes()).isEqualTo(full.bytes() + increment.bytes());
  }

  private static AbstractStringAssert<?> assertRefused(AdminResult<Backup> result) {
    assertThat(result).isInstanceOf(AdminResult.Refused.class);
    return assertThat(((AdminResult.Refused<Backup>) result).message());
  }

  private void interruptAfter(int loads) {
    fresh.failAfterLoads(loads);
    assertThat(restore(BackupChoice.newest()))
        .isInstanceOf(AdminResult.Unknown.class)
        .asString()
        .contains(" is dead");
    fresh.failAfterLoads(-1);
  }

  static List<Command> firstUses() {
    return List.of(
        claim("x", 1, 1),
        putState("x", 1, 1, "state"),
        saveSnapshot("x", 0, 0, "snapshot"),
        remember("x", false, "1"),
        Commands.cutStep(CutStep.Kind.HOLD, 1));
  }

  @ParameterizedTest
  @MethodSource("firstUses")
  void a_store_with_anything_in_it_is_refused_before_anything_is_written(Command use)
      throws IOException {
    backUp();
    fresh.write(2, use);
    fresh.failAfterLoads(0);

    assertRefused(restore(BackupChoice.newest())).startsWith("this cluster is not empty");
  }

  @Test
  void a_write_that_comes_while_the_backup_is_verified_ends_the_restore_and_the_store_goes_on()
      throws IOException {
    backUp();
    Consumer<Progress> writing = progress -> fresh.write(2, claim("x", 1, 1));

    assertRefused(fresh.restore(target, BackupChoice.newest(), NOW, writing))
        .startsWith("this cluster is not empty");
    assertThat(fresh.stages()).containsExactly(Stage.EMPTY, Stage.EMPTY, Stage.IN_USE);
  }

  @Test
  void a_damaged_backup_is_refused_before_anything_is_written_and_an_earlier_one_is_restored()
      throws IOException {
    Manifest full = backUp();
    old.write("a|0", WRITER.append("a|0", 3, 3));
    backUp();
    Files.write(backups.resolve(target.list("1-1/000000001-").get(0).name()), new byte[0]);

    assertRefused(restore(BackupChoice.newest())).endsWith(".piece is truncated to 0 bytes");
    assertThat(fresh.stages()).containsOnly(Stage.EMPTY);
    assertThat(restore(BackupChoice.withId("1-1.0"))).isEqualTo(done(full));
  }

  @Test
  void a_piece_that_is_lost_after_the_verification_opens_no_shard_until_it_is_back()
      throws IOException {
    Manifest full = backUp();
    File piece = backups.resolve(target.list("1-1/000000000-").get(0).name()).toFile();
    File aside = new File(piece + "-aside");

    assertThat(fresh.restore(target, BackupChoice.newest(), NOW, verified -> piece.renameTo(aside)))
        .isInstanceOf(AdminResult.Unknown.class)
        .asString()
        .contains("is missing, although it was whole", "put that object back");
    assertThat(fresh.stages()).containsOnly(Stage.LOADING);

    assertThat(aside.renameTo(piece)).isTrue();
    assertThat(restore(BackupChoice.newest())).isEqualTo(done(full));
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void an_interrupted_backup_is_passed_over_with_a_notice(boolean isFull, boolean hasTime)
      throws IOException {
    Manifest earlier = backUp();
    old.write("a|0", WRITER.append("a|0", 3, 3));
    Manifest interrupted = old.backUp(target, isFull, NOW + 1, random);
    target.delete(isFull ? "1-2/000000000.manifest" : "1-1/000000001.manifest");
    BackupChoice choice =
        hasTime ? BackupChoice.lastBefore(Instant.ofEpochMilli(NOW + 2)) : BackupChoice.newest();
    List<String> steps = new ArrayList<>();

    assertThat(fresh.restore(target, choice, NOW, now -> steps.add(now.step())))
        .isEqualTo(done(earlier));
    assertThat(steps.get(0))
        .startsWith("warning: backup " + Manifests.describe(interrupted).id())
        .contains("The newest whole backup is 1-1.0");
  }

  @Test
  void a_backup_that_was_whole_is_passed_over_only_by_naming_another() throws IOException {
    Manifest earlier = backUp();
    for (int number = 3; number <= 4; number++) {
      old.write("a|0", WRITER.append("a|0", number, number));
      old.backUp(target, false, NOW + number, random);
    }
    Files.write(backups.resolve("1-1/000000002.manifest"), new byte[0]);
    assertRefused(restore(BackupChoice.newest())).contains("000000002.manifest");

    target.delete("1-1/000000002.manifest");
    target.delete("1-1/000000001.manifest");
    for (BackupChoice choice :
        List.of(BackupChoice.newest(), BackupChoice.lastBefore(Instant.ofEpochMilli(NOW + 9)))) {
      assertRefused(restore(choice)).contains("1-1.1 was whole", "--backup 1-1.0");
    }
    assertThat(fresh.stages()).containsOnly(Stage.EMPTY);
    assertThat(restore(BackupChoice.withId("1-1.0"))).isEqualTo(done(earlier));
  }

  @Test
  void a_backup_without_its_manifest_does_not_matter_if_it_is_too_late_anyway() throws IOException {
    Manifest wanted = backUp();
    old.backUp(target, true, NOW + 10, random);
    old.backUp(target, true, NOW + 20, random);
    target.delete("1-3/000000000.manifest");

    assertThat(restore(BackupChoice.lastBefore(Instant.ofEpochMilli(NOW + 5))))
        .isEqualTo(done(wanted));
  }

  @Test
  void an_encrypted_backup_is_refused_before_anything_is_written_unless_the_key_fits()
      throws IOException {
    Path keys = backups.resolveSibling("keys.json");
    Backups.createKeyFile(keys);
    BackupTarget withOldKey = Targets.open(backups.toUri(), Optional.of(keys));
    old.backUp(withOldKey, false, NOW, random);
    long newKey = Backups.rotateKey(keys);
    BackupTarget withBoth = Targets.open(backups.toUri(), Optional.of(keys));
    old.write("a|0", WRITER.append("a|0", 3, 3));
    Manifest last = old.backUp(withBoth, false, NOW, random);

    assertRefused(restore(BackupChoice.newest())).contains("troupe.sharding.backup.key-file");
    assertRefused(fresh.restore(withOldKey, BackupChoice.newest(), NOW, progress -> {}))
        .contains("key " + newKey);
    assertThat(fresh.stages()).containsOnly(Stage.EMPTY);
    assertThat(fresh.restore(withBoth, BackupChoice.newest(), NOW, progress -> {}))
        .isEqualTo(done(withBoth, last));
  }

  @Test
  @Tag("ci")
  void a_chain_of_8640_increments_is_restored() throws IOException {
    BackupTarget source = new MemoryTarget();
    Manifest last = old.backUp(source, true, NOW, random);
    for (int number = 1; number <= 8_640; number++) {
      long offset = last.getMoment().getPassedOffset() + 1;
      EventRecord.Builder event =
          EventRecord.newBuilder()
              .setEvent(Event.newBuilder().setSequenceNr(number))
              .setPrevious(number - 1)
              .setOffset(offset);
      BackupWriter writer = BackupWriter.increment(source, last, random);
      writer.add(
          BackupRecord.newBuilder()
              .setHistory(
                  History.newBuilder().setPersistenceId("long").setHighest(number).addEvents(event))
              .build());
      last = writer.complete(last.getMoment().toBuilder().setPassedOffset(offset).build());
    }

    assertThat(fresh.restore(source, BackupChoice.newest(), NOW, progress -> {}))
        .isEqualTo(done(source, last));
    fresh.useBlocks(false);
    assertThat(new Catalog(target).records(fresh.backUp(target, true, NOW, random), 0))
        .filteredOn(record -> record.getHistory().getPersistenceId().equals("long"))
        .flatMap(record -> record.getHistory().getEventsList())
        .hasSize(8_640);
  }

  @Test
  void a_record_beyond_the_limit_of_this_cluster_is_refused_before_anything_is_written()
      throws IOException {
    old.write("a|0", saveSnapshot("a|0", 2, 0, "x".repeat(100_000)));
    backUp();

    assertRefused(restore(BackupChoice.newest())).contains("troupe.sharding.max-object-bytes");
    assertThat(fresh.stages()).containsOnly(Stage.EMPTY);
  }

  @Test
  void a_store_that_is_half_loaded_answers_nobody_and_takes_the_same_request_later()
      throws IOException {
    backUp();
    interruptAfter(5);
    int shard = fresh.shardOf("a|0");
    Command request = Commands.request(7, 1, 1, WRITER.append("a|0", 3, 3));
    List<Reply> replies =
        new ArrayList<>(
            List.of(fresh.apply(shard, request), fresh.apply(shard, claim("a|0", 1, 1))));
    Commands.inPieces("upload", request, 30).stream()
        .map(piece -> fresh.apply(shard, piece))
        .toList()
        .stream()
        .reduce((piece, last) -> last)
        .ifPresent(replies::add);
    replies.add(fresh.read(shard, Query.newBuilder().setIds(ReadIds.getDefaultInstance())));
    replies.add(fresh.read(shard, Query.newBuilder().setNewest(ReadNewest.getDefaultInstance())));
    assertThat(replies)
        .hasSize(5)
        .map(reply -> reply.getRefused().getReason())
        .containsOnly(Refused.Reason.RESTORING);

    assertThat(restore(BackupChoice.newest())).isInstanceOf(AdminResult.Done.class);
    assertThat(fresh.apply(shard, request).hasDone()).isTrue();
    assertThat(fresh.events("a|0")).hasSize(3);
  }

  @Test
  void an_interrupted_restore_goes_on_with_its_backup_and_takes_no_other() throws IOException {
    Manifest begun = backUp();
    Map<String, Object> then = old.view();
    interruptAfter(5);
    old.write("a|0", WRITER.append("a|0", 3, 3));
    backUp();

    assertRefused(restore(BackupChoice.withId("1-1.1")))
        .startsWith("the restore of another backup, 1-1.0, has begun");
    assertThat(restore(BackupChoice.newest())).isEqualTo(done(begun));
    assertThat(fresh.view()).isEqualTo(then);
    assertRefused(restore(BackupChoice.newest()))
        .startsWith("this cluster was restored from backup 1-1.0 already");
  }

  @Test
  void a_shard_with_other_records_than_the_backup_keeps_all_closed() throws IOException {
    Manifest backup = backUp();
    interruptAfter(4);
    BackupRecord other =
        BackupRecord.newBuilder().setRemembered(RememberedEntity.newBuilder().setType("x")).build();
    ReplicaStatus loaded =
        ReplicaStatus.newBuilder()
            .setRecords(1)
            .setChecksum(LoadChecksum.add(0, other.toByteString()))
            .setIsConfirmed(true)
            .build();
    ReplicaLoad.Builder step = ReplicaLoad.newBuilder().setBackup(Manifests.hash(backup));
    NodeId only = new NodeId("only");
    fresh.load(only, 1, step.setBatch(Batch.newBuilder().addRecords(other.toByteString())).build());
    fresh.load(only, 1, step.setConfirm(loaded).build());
    fresh.load(1, Load.newBuilder().setBackup(Manifests.hash(backup)).setAdopt(loaded).build());

    assertThat(restore(BackupChoice.newest()))
        .asString()
        .contains("shard 1 has other records than the backup");
    assertThat(fresh.stages()).containsOnly(Stage.LOADING);
  }

  @Test
  void claims_and_terms_of_the_old_store_fence_nobody() throws IOException {
    old.write("a|0", inTerm(9, claim("a|0", 1, 1)));
    old.write("a|0", inTerm(9, remember("a", false, "0")));
    backUp();
    restore(BackupChoice.newest());

    assertThat(fresh.write("a|0", new Writer("other", 2).append("a|0", 3, 3)).hasDone()).isTrue();
    assertThat(fresh.write("a|0", inTerm(1, claim("a|0", 2, 2))).getDone().getNewest())
        .isEqualTo(3);
    assertThat(fresh.write("a|0", inTerm(1, remember("a", true, "0"))).hasDone()).isTrue();
  }

  @Test
  void an_increment_brings_a_cut_until_the_entity_deletes_events() throws IOException {
    for (String id : List.of("a|0", "a|1")) {
      old.write(id, saveSnapshot(id, 1, 1, "state"));
      old.write(id, GuestCommands.by(0, 1, Commands.deleteEvents(id, 1)));
    }
    backUp();
    for (String id : List.of("a|0", "a|1")) {
      old.write(id, GuestCommands.by(Guests.NO_ENTITY, 1, Commands.deleteSnapshots(id, 1)));
    }
    backUp();
    old.write("a|1", GuestCommands.by(0, 1, Commands.deleteEvents("a|1", 2)));
    Manifest last = backUp();

    assertThat(restore(BackupChoice.newest())).isEqualTo(done(last));

    List<String> cut = new ArrayList<>();
    Query.Builder marked = Query.newBuilder();
    marked.getOutdatedBuilder().setNumber(1).setLimit(10);
    for (int shard = 0; shard < fresh.shards(); shard++) {
      fresh.write(shard, ViewCommands.keep("a", "view"));
      fresh.read(shard, marked).getListing().getRowsList().stream()
          .filter(KeyedValue::getIsCut)
          .forEach(entity -> cut.add(entity.getKey().toStringUtf8()));
    }
    assertThat(cut).containsExactly("0");
  }

  private static Command inTerm(long term, Command command) {
    Command.Builder next = command.toBuilder();
    if (command.hasClaim()) {
      next.getClaimBuilder().setTerm(term);
    } else {
      next.getRememberBuilder().setTerm(term);
    }
    return next.build();
  }

  @Test
  void an_erasure_cancels_earlier_backups_but_not_what_its_own_one_has() throws IOException {
    old.write("a|0", putState("a|0", 1, 1, "state"));
    old.write("a|0", saveSnapshot("a|0", 2, 0, "snapshot"));
    old.write("a|0", remember("a", false, "0"));
    BackupWriter writer = BackupWriter.increment(target, backUp(), random);
    writer.add(history("a|1", 1, 1, 1));
    for (ByteString hash : List.of(IdHashes.of("a|0"), IdHashes.of("a", "0"), IdHashes.of("a|1"))) {
      writer.add(BackupRecord.newBuilder().setErased(Erased.newBuilder().setHash(hash)).build());
    }
    writer.complete(Moment.newBuilder().setMillis(NOW).setShards(2).build());
    restore(BackupChoice.newest());

    assertThat(fresh.view().toString()).doesNotContain("a|0");
    assertThat(fresh.keysOfKind('p')).isZero();
    assertThat(fresh.newest("a|1")).isEqualTo(1);
    assertThat(fresh.newest("a|2")).isEqualTo(2);
  }

  /** More than 16 pieces are read out of order, and their histories are split. */
  @Test
  @Tag("ci")
  void a_backup_of_many_pieces_is_loaded_whole() throws IOException {
    BackupWriter writer = BackupWriter.full(target, 1, random);
    for (int from = 1; from < 7_000; from += 20) {
      writer.add(history("a|" + from / 1_000, from, from + 19, 10_000));
    }
    assertThat(
            writer
                .complete(Moment.newBuilder().setMillis(NOW).setShards(2).build())
                .getPiecesCount())
        .isGreaterThan(16);

    assertThat(restore(BackupChoice.newest())).isInstanceOf(AdminResult.Done.class);
    assertThat(fresh.storedEvents()).isEqualTo(7_000);
  }

  private static BackupRecord history(String id, int from, int to, int bytes) {
    History.Builder history = History.newBuilder().setPersistenceId(id).setHighest(to);
    for (int number = from; number <= to; number++) {
      Event.Builder event =
          Event.newBuilder().setSequenceNr(number).setEvent(Commands.object("x".repeat(bytes)));
      history.addEvents(
          EventRecord.newBuilder().setEvent(event).setPrevious(number - 1).setOffset(number));
    }
    return BackupRecord.newBuilder().setHistory(history).build();
  }

  @Test
  void a_restore_goes_on_with_the_history_of_a_shard_that_was_converted_meanwhile()
      throws IOException {
    int shard = fresh.shardOf("a|1");
    fresh.load(shard, Load.newBuilder().setBegin("1-1.0").build());
    History.Builder first = history("a|1", 1, 2, 1).getHistory().toBuilder();
    List<PackedEvent> events =
        first.getEventsList().stream().map(it -> PackedEvent.of("a|1", it)).toList();
    BackupRecord.Builder inRecord =
        BackupRecord.newBuilder()
            .setHistory(
                first
                    .clone()
                    .clearEvents()
                    .setAddresses(
                        EventAddress.encode(events.stream().map(PackedEvent::address).toList())));
    BackupRecord.Builder staged = BackupRecord.newBuilder().setHistory(first.clearHighest());

    Batch.Builder batch = Batch.newBuilder();
    Stream.of(inRecord.build(), staged.build(), history("a|1", 3, 4, 1))
        .forEach(it -> batch.addRecords(it.toByteString()));
    fresh.load(shard, Load.newBuilder().setBatch(batch).build());
    fresh.load(shard, Load.newBuilder().setOpen(Opening.newBuilder().setPassedOffset(9)).build());

    assertThat(fresh.events("a|1")).extracting(Item::getNumber).containsExactly(1L, 2L, 3L, 4L);
  }

  /** The two ids have the same hash code. */
  @Test
  void an_id_keeps_one_history_also_on_a_replica_that_did_not_see_the_restore_begin()
      throws IOException {
    fresh.load(0, Load.newBuilder().setBegin("1-1.0").build());
    List<BackupRecord> records =
        List.of(
            history("Aa", 1, 1, 1),
            history("BB", 1, 1, 1),
            history("Aa", 2, 2, 1),
            history("BB", 2, 2, 1));
    for (int sent = 0; sent < records.size(); sent++) {
      if (sent == 3) {
        fresh.reload();
      }
      Batch.Builder batch =
          Batch.newBuilder().setAfter(sent).addRecords(records.get(sent).toByteString());
      fresh.load(0, Load.newBuilder().setBatch(batch).build());
    }

    assertThat(fresh.keysOfKind('n')).isEqualTo(2);
    assertThat(fresh.keysOfKind('G')).isEqualTo(4);
  }

  /** Store 1 is the old one, whose clock has jumped. Store 9 was restored from it before. */
  @ParameterizedTest
  @ValueSource(longs = {1, 9})
  void new_offsets_lie_beyond_those_that_later_backups_tell_of(long store) throws IOException {
    backUp();
    long yearsAhead = 10 * old.passed();
    BackupWriter.full(target, store, random)
        .complete(
            Moment.newBuilder().setMillis(NOW).setShards(2).setPassedOffset(yearsAhead).build());

    assertThat(restore(BackupChoice.withId("1-1.0"))).isInstanceOf(AdminResult.Done.class);
    assertThat(fresh.passed()).isGreaterThan(yearsAhead);
  }

  /** Writes the only lease of a store, and returns the fencing token. */
  private static long acquire(MachineStore store, long revision, long millis) {
    String id = LeaseIds.of("billing");
    Command.Builder write = putState(id, revision, millis, "").toBuilder();
    write
        .getChangeStateBuilder()
        .setRevision(revision)
        .setChange(millis)
        .setTimestamp(millis)
        .getStateBuilder()
        .setPayload(HeldLeases.FREE.toBuilder().setHolder(1).build().toByteString());
    assertThat(store.write(id, write.build()).hasDone()).isTrue();
    return store.heldLeases().get(0).state().getOffset();
  }

  @Test
  void a_replica_watches_a_lease_that_came_with_a_restore_or_a_snapshot() throws IOException {
    acquire(old, 1, NOW);
    backUp();

    restore(BackupChoice.newest());
    assertThat(fresh.heldLeases()).hasSize(1);
    fresh.reload();
    assertThat(fresh.heldLeases()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "300, 0"})
  void tokens_grow_with_any_clock_before_the_backup_and_one_a_day_ahead_after_it(
      int daysBefore, int daysAfter) throws IOException {
    acquire(old, 1, NOW + Duration.ofDays(daysBefore).toMillis());
    backUp();
    long last = acquire(old, 2, NOW + Duration.ofDays(daysAfter).toMillis());

    restore(BackupChoice.newest());

    assertThat(acquire(fresh, 2, NOW + 1)).isGreaterThan(last);
  }

  @Test
  void offsets_that_would_overflow_are_refused() throws IOException {
    BackupWriter.full(target, 1, random)
        .complete(
            Moment.newBuilder()
                .setMillis(NOW)
                .setShards(2)
                .setPassedOffset(Long.MAX_VALUE - 9)
                .build());

    assertRefused(restore(BackupChoice.newest())).contains("are too large for 3 shards");
    assertThat(fresh.stages()).containsOnly(Stage.EMPTY);
  }
}
