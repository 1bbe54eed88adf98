package io.troupe.sharding.internal.shard.machine.backup;

import static io.troupe.sharding.internal.proto.store.CutStep.Kind.BREAK;
import static io.troupe.sharding.internal.proto.store.CutStep.Kind.END;
import static io.troupe.sharding.internal.proto.store.CutStep.Kind.HOLD;
import static io.troupe.sharding.internal.proto.store.CutStep.Kind.KEEP;
import static io.troupe.sharding.internal.proto.store.CutStep.Kind.RELEASE;
import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.cutStep;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteEvents;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteSnapshots;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteState;
import static io.troupe.sharding.internal.shard.machine.Commands.inPieces;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.remember;
import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.cut.BaseCut;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.OneShard;
import io.troupe.sharding.internal.shard.machine.RandomCommands;
import io.troupe.sharding.internal.shard.machine.records.ChangeIndex;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.ByteString;

/** One shard's part in a cut: its hold, its frozen state, and its index of changes. */
class CutTest {
  private static final Writer WRITER = new Writer("writer", 1);

  @TempDir private Path directory;
  private OneShard shard;
  private long lastCut;

  @BeforeEach
  void open() throws IOException {
    shard = new OneShard(directory.resolve("first"), 7);
    shard.apply(request(9, 1, 1, Commands.passOffset(1)));
  }

  @AfterEach
  void close() {
    shard.close();
  }

  @Test
  void a_held_write_changes_nothing_and_counts_once_when_it_comes_again() throws IOException {
    Command write = request(1, 1, 1, WRITER.append("a", 1, 1));
    List<Command> pieces = inPieces("large", request(1, 2, 1, putState("b", 1, 1, "state")), 20);
    shard.apply(cutStep(HOLD, 1));
    shard.machine().durableIndex();
    shard.restartMachine();

    assertThat(shard.apply(write).getRefused().getHold()).isEqualTo(cutStep(HOLD, 1).getCutStep());
    assertThat(shard.applyAll(pieces).get(pieces.size() - 1).getRefused().getReason())
        .isEqualTo(Refused.Reason.HELD);
    assertThat(shard.apply(claim("c", 1, 1)).hasDone()).isTrue();
    assertThat(shard.events("a")).isEmpty();

    assertThat(shard.apply(cutStep(RELEASE, 1)).hasDone()).isTrue();
    assertThat(shard.applyAll(List.of(write, write, pieces.get(pieces.size() - 1))))
        .allMatch(reply -> reply.hasDone());
    assertThat(shard.events("a")).containsExactly(1L);
    assertThat(all(cut())).filteredOn(BackupRecord::hasState).hasSize(1);
  }

  @Test
  void a_hold_that_was_broken_or_replaced_is_not_released_and_a_late_break_does_nothing() {
    shard.applyAll(List.of(cutStep(HOLD, 1), cutStep(BREAK, 1)));
    assertThat(shard.apply(cutStep(RELEASE, 1)).hasRefused()).isTrue();

    shard.applyAll(List.of(cutStep(HOLD, 2), cutStep(HOLD, 3), cutStep(BREAK, 2), cutStep(END, 2)));
    assertThat(shard.apply(cutStep(RELEASE, 2)).hasRefused()).isTrue();
    assertThat(shard.apply(cutStep(RELEASE, 3)).hasDone()).isTrue();

    shard.apply(cutStep(BREAK, 3));
    assertThat(LongStream.of(1, 2, 3).filter(shard.cuts()::has)).containsExactly(3L);
  }

  @Test
  void a_cut_has_what_came_before_it_in_its_batch_and_nothing_later() {
    shard.applyAll(
        List.of(
            WRITER.append("a", 1, 2),
            cutStep(HOLD, 1),
            cutStep(RELEASE, 1),
            WRITER.append("a", 3, 3),
            deleteEvents("a", 2)));
    shard.freeSpace();

    assertThat(numbers(all(BaseCut.newBuilder().setCut(1).build()))).containsExactly(1L, 2L);
  }

  @Test
  void frozen_states_have_a_bound_and_expire_unless_they_are_kept() {
    LongStream.rangeClosed(1, FrozenCuts.MAX_OPEN + 1).forEach(each -> cut());
    assertThat(shard.cuts().count()).isEqualTo(FrozenCuts.MAX_OPEN);
    assertThat(shard.cuts().has(1)).isFalse();

    shard.cuts().age(FrozenCuts.MAX_IDLE);
    shard.apply(cutStep(KEEP, 2));
    shard.cuts().age(Duration.ofSeconds(1));
    assertThat(shard.cuts().count()).isOne();
    assertThat(shard.cuts().has(2)).isTrue();

    shard.apply(cutStep(END, 2));
    assertThat(shard.cuts().count()).isZero();
  }

  @Test
  void an_increment_has_only_what_changed_also_after_cuts_that_were_not_stored() {
    shard.applyAll(
        List.of(
            WRITER.append("long", 1, 5_000),
            saveSnapshot("long", 10, 1, "old"),
            WRITER.append("idle", 1, 1),
            putState("long", 1, 1, "old"),
            remember("type", false, "idle")));
    BaseCut base = cut();
    assertThat(since(base, cut())).isEmpty();

    shard.apply(WRITER.appendAfter(5_000, "long", 5_010, 5_012));
    cut();
    shard.apply(WRITER.append("long", 5_013, 5_013));
    List<BackupRecord> increment = since(base, cut());

    assertThat(increment).hasSize(1);
    assertThat(numbers(increment)).containsExactly(5_010L, 5_011L, 5_012L, 5_013L);
  }

  @Test
  void an_increment_has_deletions_of_every_kind_and_pages_through_many_snapshots() {
    LongStream.range(0, 600).forEach(number -> shard.apply(saveSnapshot("a", number, 1, "old")));
    shard.applyAll(
        List.of(
            WRITER.append("a", 1, 3), putState("a", 1, 1, "old"), remember("type", false, "a")));
    BaseCut base = cut();
    CutContent chain = new CutContent().add(all(base));
    shard.applyAll(
        List.of(
            deleteEvents("a", 3),
            WRITER.append("a", 4, 6_000),
            deleteSnapshots("a", 20),
            saveSnapshot("a", 300, 2, "x".repeat(200_000)),
            saveSnapshot("a", 301, 2, "new"),
            deleteState("a", 2, 2),
            remember("type", true, "a")));
    BaseCut next = cut();
    List<BackupRecord> increment = since(base, next);

    assertThat(increment).filteredOn(BackupRecord::hasSnapshot).hasSize(2);
    assertThat(numbers(increment)).hasSize(5_997);
    assertThat(chain.add(increment).facts())
        .hasSize(1 + 5_997 + 579 + 1)
        .isEqualTo(new CutContent().add(all(next)).facts());
  }

  @Test
  void of_snapshots_that_level_1_stored_under_one_number_a_backup_has_the_one_that_is_read()
      throws IOException {
    shard.close();
    shard = new OneShard(directory.resolve("older"), 7);
    shard.applyAll(List.of(saveSnapshot("a", 5, 1, "first"), saveSnapshot("a", 5, 2, "second")));
    shard.apply(request(9, 1, 1, Commands.passOffset(1)));
    BaseCut base = cut();
    assertThat(snapshots(all(base))).containsExactly("second");

    Command.Builder deleteSecond = deleteSnapshots("a", 5).toBuilder();
    deleteSecond.getDeleteSnapshotsBuilder().getCriteriaBuilder().setMinTimestamp(2);
    shard.apply(deleteSecond.build());
    assertThat(snapshots(since(base, cut()))).containsExactly("first");

    shard.applyAll(List.of(saveSnapshot("a", 5, 9, "third"), saveSnapshot("a", 5, 3, "fourth")));
    assertThat(snapshots(all(cut()))).containsExactly("fourth");
  }

  private static List<String> snapshots(List<BackupRecord> records) {
    return records.stream()
        .filter(BackupRecord::hasSnapshot)
        .map(record -> record.getSnapshot().getSnapshot().getState().getPayload().toStringUtf8())
        .toList();
  }

  @Test
  void an_erasure_reaches_the_increment_as_a_hash_and_leaves_no_text_in_the_shard() {
    shard.applyAll(List.of(WRITER.append("secret", 1, 3), remember("type", false, "secret")));
    BaseCut base = cut();
    CutContent chain = new CutContent().add(all(base));
    shard.applyAll(
        List.of(
            WRITER.append("secret", 4, 4),
            saveSnapshot("secret too", 1, 1, "state"),
            deleteSnapshots("secret too", 1)));
    cut();
    shard.applyAll(
        List.of(
            Commands.erase("secret"),
            Commands.erase("secret too"),
            Commands.eraseEntity("type", "secret")));
    shard.freeSpace();

    assertThat(since(base, cut())).hasSize(3).allMatch(BackupRecord::hasErased);
    assertThat(shard.content().values())
        .noneMatch(value -> ISO_8859_1.decode(value.duplicate()).toString().contains("secret"));

    shard.apply(new Writer("next", 1).append("secret", 1, 2));
    BaseCut next = cut();
    assertThat(chain.add(since(base, next)).facts())
        .hasSize(3)
        .isEqualTo(new CutContent().add(all(next)).facts());
  }

  @Test
  void a_cut_has_each_history_once_when_the_ids_fill_several_groups() {
    List<String> ids =
        LongStream.range(0, 150).mapToObj(id -> id * 7 % 150 + "x".repeat(60_000)).toList();
    shard.applyAll(ids.stream().map(id -> WRITER.append(id, 1, 2)).toList());
    ReadCut.Builder request = ReadCut.newBuilder().setCut(cut().getCut());

    List<String> read = new ArrayList<>();
    Set<ByteString> groups = new HashSet<>();
    CutCursor at = CutCursor.getDefaultInstance();
    while (at.getSection() == CutCursor.Section.HISTORIES) {
      groups.add(at.getKey());
      CutPage page = page(shard, request.setFrom(at));
      page.getRecordsList().forEach(record -> read.add(record.getHistory().getPersistenceId()));
      at = page.getNext();
    }

    assertThat(groups).hasSize(2);
    assertThat(read.stream().map(ids::indexOf).sorted())
        .containsExactlyElementsOf(IntStream.range(0, 150).boxed().toList());
  }

  @Test
  void a_cursor_leads_to_each_older_history_once_in_a_later_cut_whose_groups_would_differ() {
    IntFunction<String> idOf = number -> "%03d".formatted(number) + "x".repeat(60_000);
    // The last ids of the second group have the first streams.
    List<Integer> old = IntStream.range(0, 150).mapToObj(id -> 2 * (149 - id)).toList();
    shard.applyAll(old.stream().map(id -> WRITER.append(idOf.apply(id), 1, 2)).toList());
    ReadCut.Builder request = ReadCut.newBuilder().setCut(cut().getCut());

    List<Integer> read = new ArrayList<>();
    CutCursor at = CutCursor.getDefaultInstance();
    for (int pages = 1; at.getSection() == CutCursor.Section.HISTORIES; pages++) {
      CutPage page = page(shard, request.setFrom(at));
      page.getRecordsList()
          .forEach(
              it -> read.add(Integer.valueOf(it.getHistory().getPersistenceId().substring(0, 3))));
      at = page.getNext();
      if (pages == 10) {
        List.copyOf(read).subList(0, 5).forEach(id -> shard.apply(Commands.erase(idOf.apply(id))));
        shard.apply(WRITER.append(idOf.apply(1), 1, 2));
        request.setCut(cut().getCut());
      }
    }

    assertThat(read).containsExactlyInAnyOrderElementsOf(old);
  }

  @Test
  void a_shard_that_has_not_seen_the_base_says_so() {
    BaseCut seen = cut();
    BaseCut lostWithItsReplicas = seen.toBuilder().setCut(42).build();
    ReadCut.Builder request = ReadCut.newBuilder().setCut(cut().getCut());

    assertThat(page(shard, request.setBase(seen)).getSummary().getHasBase()).isTrue();
    assertThat(page(shard, request.setBase(lostWithItsReplicas)).getSummary().getHasBase())
        .isFalse();
  }

  @Test
  void a_replica_that_lacks_an_event_gives_no_page() {
    shard.apply(WRITER.append("a", 1, 3));
    shard.lose(new BlockKeys(new ShardKeys(7)).openBlock());
    BaseCut cut = cut();

    assertThatThrownBy(() -> all(cut)).isInstanceOf(JournalException.Damaged.class);
  }

  @Test
  void a_chain_of_increments_equals_the_state_whichever_replica_gives_each_page()
      throws IOException {
    long seed = Long.getLong("seed", 1);
    System.out.println("CutTest seed " + seed);
    Random random = new Random(seed);
    RandomCommands commands = new RandomCommands(seed, shard);
    try (OneShard other = new OneShard(directory.resolve("other"), 7)) {
      other.apply(request(9, 1, 1, Commands.passOffset(1)));
      CutContent chain = new CutContent();
      ReadCut.Builder request = ReadCut.newBuilder();
      for (int round = 0; round < 20; round++) {
        for (int left = random.nextInt(40); left > 0; left--) {
          List<Command> batch = random.nextInt(25) > 0 ? commands.next() : erasure(random);
          shard.applyAll(batch);
          other.applyAll(batch);
        }
        other.freeSpace();
        BaseCut cut = cut();
        other.applyAll(List.of(cutStep(HOLD, cut.getCut()), cutStep(RELEASE, cut.getCut())));
        if (random.nextInt(3) > 0) {
          chain.add(records(List.of(shard, other), request.setCut(cut.getCut()).build()));
          request.setBase(cut);

          List<BackupRecord> full = all(cut);
          assertThat(chain.facts()).isEqualTo(new CutContent().add(full).facts());
          assertThat(numbers(full.stream().filter(CutTest::isOfFirstId).toList()))
              .isEqualTo(shard.events("id 0"));
        }
      }
    }
  }

  @Test
  void the_rounds_of_a_migration_and_the_backups_keep_their_own_bases() throws IOException {
    BaseCut backup = cut();
    BaseCut copied = round(0);
    shard.apply(WRITER.append("a", 1, 1));
    for (int failed = 0; failed <= ChangeIndex.MAX_BASES; failed++) {
      round(copied.getCut());
    }
    shard.restart();
    BaseCut next = round(copied.getCut());
    assertThat(knows(backup, next)).isTrue();
    assertThat(numbers(since(backup, next))).containsExactly(1L);
    assertThat(numbers(since(copied, next))).containsExactly(1L);

    BaseCut secondBackup = cut();
    for (int backups = 2; backups < ChangeIndex.MAX_BASES; backups++) {
      cut();
    }
    assertThat(knows(backup, round(next.getCut()))).isTrue();
    BaseCut last = cut();
    assertThat(knows(backup, last)).isFalse();
    assertThat(knows(secondBackup, last)).isTrue();
    assertThat(knows(next, last)).isTrue();
    assertThat(knows(copied, last)).isFalse();
  }

  @Test
  void the_bytes_of_a_round_are_those_of_level_7() {
    BaseCut round = round(5);
    byte[] key = new ShardKeys(7).roundBases();
    ByteBuffer stored = shard.content().get(ByteBuffer.wrap(key).position(Integer.BYTES));
    HexFormat hex = HexFormat.of();
    assertThat(Path.of("src/test/resources/golden/shard-level-7-round.txt"))
        .hasContent(
            "command %s\nkey %s\nvalue %s\nsummary %s"
                .formatted(
                    hex.formatHex(holdOfRound(round.getCut(), 5).toByteArray()),
                    hex.formatHex(key),
                    hex.formatHex(stored.array()),
                    hex.formatHex(
                        page(shard, ReadCut.newBuilder().setCut(round.getCut()))
                            .getSummary()
                            .toByteArray())));
  }

  private boolean knows(BaseCut base, BaseCut cut) {
    return page(shard, ReadCut.newBuilder().setCut(cut.getCut()).setBase(base))
        .getSummary()
        .getHasBase();
  }

  private static Command holdOfRound(long cut, long needed) {
    Command.Builder hold = cutStep(HOLD, cut).toBuilder();
    hold.getCutStepBuilder().setIsRound(true).setNeededRound(needed);
    return hold.build();
  }

  private static List<Command> erasure(Random random) {
    String id = "id " + random.nextInt(3);
    return List.of(Commands.erase(id), Commands.eraseEntity("type 0", id));
  }

  private static boolean isOfFirstId(BackupRecord record) {
    return record.getHistory().getPersistenceId().equals("id 0");
  }

  private BaseCut round(long needed) {
    return cut(holdOfRound(++lastCut, needed));
  }

  private BaseCut cut() {
    return cut(cutStep(HOLD, ++lastCut));
  }

  private BaseCut cut(Command hold) {
    shard.applyAll(List.of(hold, cutStep(RELEASE, lastCut)));
    long generation =
        page(shard, ReadCut.newBuilder().setCut(lastCut)).getSummary().getGeneration();
    return BaseCut.newBuilder().setCut(lastCut).setGeneration(generation).build();
  }

  private List<BackupRecord> all(BaseCut cut) {
    return records(List.of(shard), ReadCut.newBuilder().setCut(cut.getCut()).build());
  }

  private List<BackupRecord> since(BaseCut base, BaseCut cut) {
    return records(List.of(shard), ReadCut.newBuilder().setCut(cut.getCut()).setBase(base).build());
  }

  /** The replicas take turns. */
  private static List<BackupRecord> records(List<OneShard> replicas, ReadCut request) {
    List<BackupRecord> records = new ArrayList<>();
    CutPage page = CutPage.newBuilder().setNext(CutCursor.getDefaultInstance()).build();
    for (int turn = 0; page.hasNext(); turn++) {
      page =
          page(replicas.get(turn % replicas.size()), request.toBuilder().setFrom(page.getNext()));
      records.addAll(page.getRecordsList());
    }
    return records;
  }

  private static CutPage page(OneShard replica, ReadCut.Builder request) {
    return replica.cuts().read(request.build()).orElseThrow();
  }

  private static List<Long> numbers(List<BackupRecord> records) {
    return records.stream()
        .flatMap(record -> record.getHistory().getEventsList().stream())
        .map(event -> event.getEvent().getSequenceNr())
        .toList();
  }
}
