package io.troupe.sharding.internal.shard.machine;

import static io.troupe.sharding.internal.shard.machine.Commands.checkpoint;
import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteEvents;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteSnapshots;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteState;
import static io.troupe.sharding.internal.shard.machine.Commands.inPieces;
import static io.troupe.sharding.internal.shard.machine.Commands.passOffset;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.remember;
import static io.troupe.sharding.internal.shard.machine.Commands.report;
import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.ViewKey;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.restore.Batch;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.Opening;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.ExpireReceipts;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.HoldEntity;
import io.troupe.sharding.internal.proto.store.MendEntity;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.sharding.internal.shard.machine.records.Topics;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.ByteString;

/**
 * The bytes of commands, and what a replica answers and stores for them. Replicas of different
 * releases apply the same log, so a difference needs a new level of compatibility and a new file.
 * The keys are those of a snapshot for level 7, in which replicas do not differ. Release 58752d80
 * wrote the file of level 1. {@code -Dtests.golden.write=true} writes a file that is missing.
 */
class ShardFormatTest {
  private static final Writer FIRST = new Writer("first", 1);
  private static final Writer SECOND = new Writer("second", 2);

  @TempDir private Path directory;

  private static List<Command> ofEachKind() {
    Command.Builder ofEntity = claim("a|1", 2, 2).toBuilder();
    ofEntity.getClaimBuilder().setTerm(3);
    Command.Builder outdated = claim("a|1", 3, 1).toBuilder();
    outdated.getClaimBuilder().setTerm(2);
    List<Command> commands =
        new ArrayList<>(
            List.of(
                claim("a|1", 1, 1),
                FIRST.append("a|1", 1, 3, "red"),
                ofEntity.build(),
                outdated.build(),
                FIRST.append("a|1", 4, 4),
                SECOND.append("a|1", 4, 4, "red", "blue"),
                SECOND.append("b|1", 1, 260),
                deleteEvents("b|1", 258),
                deleteEvents("a|1", 2),
                saveSnapshot("a|1", 2, 22, "two"),
                saveSnapshot("a|1", 4, 44, "four"),
                deleteSnapshots("a|1", 2),
                putState("c", 1, 1, "state"),
                putState("d", 1, 2, "state"),
                deleteState("d", 2, 3),
                remember("a", false, "1", "2"),
                remember("a", true, "2"),
                passOffset(1L << 50)));
    commands.addAll(inPieces("whole", putState("e", 1, 4, "in pieces"), 12));
    commands.add(inPieces("begun", putState("f", 1, 5, "in pieces"), 12).get(0));
    return commands;
  }

  @Test
  void a_shard_at_level_1_answers_and_stores_as_in_the_release() throws IOException {
    requireGolden("shard-level-1.txt", ofEachKind());
  }

  @Test
  void a_shard_at_level_2_answers_and_stores_as_ever() throws IOException {
    Command.Builder ofOtherShard = claim("g", 4, 1).toBuilder();
    ofOtherShard.getClaimBuilder().setTerm(2).setTermShard(5);
    List<Command> commands = new ArrayList<>(ofEachKind());
    commands.addAll(List.of(ofOtherShard.build(), checkpoint("a", "b", "c")));
    commands.add(report("a", commands.size(), 42));
    for (int i = 0; i < commands.size(); i++) {
      if (!commands.get(i).hasPart()) {
        commands.set(i, request(1, i + 1, Math.min(i + 1, 3), commands.get(i)));
      }
    }
    commands.add(commands.get(0));

    requireGolden("shard-level-2.txt", commands);
  }

  @Test
  void so_does_it_with_the_terms_of_remembered_entities() throws IOException {
    Command.Builder ofLeader = remember("a", false, "1").toBuilder();
    ofLeader.getRememberBuilder().setTerm(3);
    Command.Builder outdated = remember("a", true, "1").toBuilder();
    outdated.getRememberBuilder().setTerm(2);

    requireGolden(
        "shard-level-2-remembered.txt",
        List.of(request(1, 1, 1, ofLeader.build()), request(2, 1, 1, outdated.build())));
  }

  @Test
  void a_shard_at_level_3_answers_and_stores_views_as_ever() throws IOException {
    ViewKey key = ViewKey.of("a\0b", -1, Instant.ofEpochSecond(1, 2));
    List<Command> commands =
        List.of(
            FIRST.append("a|old", 1, 1),
            putState("a|state", 1, 1, "state"),
            ViewCommands.keep("a", "one", "two"),
            RowCommands.with(
                FIRST.append("a|new", 1, 1),
                RowCommands.rows().addViews(ViewCommands.rows("one", Map.of(key, "value")))),
            ViewCommands.rebuild(4, "a|old", ViewCommands.rows("one", Map.of(key, "rebuilt"))),
            ViewCommands.rebuild(
                4,
                "a|state",
                ViewCommands.rows("one", Map.of()).toBuilder().setFailure("why").build()),
            ViewCommands.drop(2));
    requireGolden(
        "shard-level-3-views.txt",
        IntStream.range(0, commands.size())
            .mapToObj(i -> request(1, i + 1, i + 1, commands.get(i)))
            .toList());
  }

  @Test
  void a_shard_at_level_4_stores_the_withdrawn_types_of_views_as_ever() throws IOException {
    requireGolden(
        "shard-level-4-views.txt",
        List.of(
            request(1, 1, 1, ViewCommands.keep("a", "one", "two")),
            request(1, 2, 2, ViewCommands.withdraw("a", "one", "two")),
            request(1, 3, 3, ViewCommands.keep("a", "two"))));
  }

  @Test
  void a_shard_at_level_5_stores_guests_and_entities_that_are_left_out_as_ever()
      throws IOException {
    List<Command> commands =
        List.of(
            Commands.claimType("a", 1, 1),
            ViewCommands.keep("a", "one"),
            GuestCommands.claim("a|1", 7, 2, 3),
            GuestCommands.by(7, 2, FIRST.append("a|1", 1, 2)),
            GuestCommands.claim("a|1", 2, 3, 0),
            GuestCommands.by(2, 3, Commands.saveSnapshot("a|1", 1, 10, "read")),
            GuestCommands.by(7, 2, Commands.deleteEvents("a|1", 2)),
            GuestCommands.by(7, 2, Commands.deleteSnapshots("a|1", 0)),
            ViewCommands.check("a", "one"),
            ViewCommands.leaveOut("a|1", "one"),
            GuestCommands.claimOfChild("a|1", 1));
    requireGolden(
        "shard-level-5-guests.txt",
        IntStream.range(0, commands.size())
            .mapToObj(i -> request(1, i + 1, i + 1, commands.get(i)))
            .toList());
  }

  @Test
  void a_shard_at_level_5_restores_a_cut_as_ever_and_only_if_the_batch_says_so()
      throws IOException {
    List<Command> commands = new ArrayList<>();
    commands.add(load(1, Load.newBuilder().setBegin("1-1.0")));
    for (int after = 0; after < 2; after++) {
      History.Builder cut =
          History.newBuilder()
              .setPersistenceId("a|" + after)
              .setHighest(2)
              .setDeletedTo(2)
              .setIsCut(true);
      Batch.Builder batch =
          Batch.newBuilder()
              .setAfter(after)
              .setKeepsCuts(after == 1)
              .addRecords(BackupRecord.newBuilder().setHistory(cut).build().toByteString());
      commands.add(load(2 + after, Load.newBuilder().setBatch(batch)));
    }
    requireGolden("shard-level-5-restored-cut.txt", commands);
  }

  @Test
  void a_shard_at_level_4_stores_mends_as_ever(@TempDir Path other) throws IOException {
    List<Command> commands = new ArrayList<>();
    try (OneShard shard = new OneShard(other, 7)) {
      Consumer<Command> add =
          command -> {
            commands.add(request(1, commands.size() + 1, 1, command));
            assertThat(shard.apply(commands.get(commands.size() - 1)).hasDone()).isTrue();
          };
      add.accept(FIRST.append("a|1", 1, 2));
      add.accept(Commands.saveSnapshot("a|1", 2, 10, "wrong"));
      add.accept(MendCommands.mend(shard, "a|1", 91, MendEntity.newBuilder().setDropFrom(1)));
      add.accept(MendCommands.mend(shard, "a|1", 92, MendEntity.newBuilder().setUndo(true)));
      add.accept(MendCommands.mend(shard, "a|1", 93, MendCommands.snapshot("good")));
      add.accept(Commands.claim("a|1", 1, 1));
      add.accept(MendCommands.liftFence("a|1", 1, 1));
      add.accept(MendCommands.snapshotOfRun("a|1", 1, 3, "later"));
      add.accept(putState("b|1", 1, 1, "wrong"));
      add.accept(
          MendCommands.mend(
              shard,
              "b|1",
              94,
              MendEntity.newBuilder()
                  .setState(StateRecord.newBuilder().setState(Commands.object("good")))));
      add.accept(Commands.claim("b|1", 2, 1));
    }
    requireGolden("shard-level-4-mends.txt", commands);
  }

  @Test
  void a_shard_at_level_5_holds_entities_and_keeps_mends_as_ever(@TempDir Path other)
      throws IOException {
    List<Command> commands = new ArrayList<>();
    try (OneShard shard = new OneShard(other, 7)) {
      Consumer<Command> add =
          command -> {
            commands.add(request(1, commands.size() + 1, 1, command));
            shard.apply(commands.get(commands.size() - 1));
          };
      add.accept(FIRST.append("a|1", 1, 3));
      add.accept(hold("a|1", 7, HoldEntity.Step.BEGIN));
      add.accept(hold("a|1", 7, HoldEntity.Step.STOPPED));
      add.accept(
          MendCommands.mend(shard, "a|1", 91, MendCommands.snapshot("good").setSnapshotAt(2)));
      add.accept(hold("a|1", 7, HoldEntity.Step.END));
      add.accept(MendedShardTest.deleteKeepingMend("a|1", 3));
    }
    requireGolden("shard-level-5-mends.txt", commands);
  }

  @Test
  void a_shard_at_level_6_passes_the_list_of_mends_on_to_later_snapshots(@TempDir Path other)
      throws IOException {
    Command events = FIRST.append("a|1", 1, 3);
    MendEntity.Builder mend = MendCommands.snapshot("good").setSnapshotAt(2);
    mend.addMendsBuilder().setTo(1).setAt(2);
    try (OneShard shard = new OneShard(other, 7)) {
      shard.apply(events);
      requireGolden(
          "shard-level-6-mends.txt",
          List.of(
              events,
              MendCommands.mend(shard, "a|1", 91, mend),
              MendCommands.snapshotOfRun("a|1", 91, 3, "later")));
    }
  }

  @Test
  void a_shard_at_level_6_leaves_a_long_id_out_of_its_views() throws IOException {
    Command.Builder keep = Command.newBuilder();
    keep.getKeepViewsBuilder().setType("a").addViews("v").setLeavesOutLongIds(true);
    requireGolden(
        "shard-level-6-views.txt",
        List.of(keep.build(), FIRST.append("a|" + "x".repeat(1_023), 1, 1)));
  }

  @Test
  void a_shard_at_level_8_marks_the_rows_of_another_function_as_stale() throws IOException {
    List<Command> commands =
        List.of(
            ViewCommands.keepWith(7, "a", "v"),
            FIRST.append("a|1", 1, 1),
            ViewCommands.rebuild(
                9, "a|1", ViewCommands.rows("v", Map.of()).toBuilder().setFunction(7).build()),
            ViewCommands.markStale(9, "a", "v"));
    requireGolden("shard-level-8-views.txt", commands);
  }

  @Test
  void a_shard_at_level_5_takes_a_first_write_after_an_erasure_only_with_a_claim()
      throws IOException {
    Command.Builder first = FIRST.append("a|1", 1, 1).toBuilder();
    first.getAppendBuilder().setNeedsClaim(true);
    Command write = first.build();
    requireGolden(
        "shard-level-5-first-writes.txt",
        List.of(
            write, Commands.eraseBelowLevel6("a|1"), write, Commands.claim("a|1", 2, 1), write));
  }

  private static Command hold(String id, long hold, HoldEntity.Step step) {
    return Command.newBuilder()
        .setHoldEntity(HoldEntity.newBuilder().setPersistenceId(id).setHold(hold).setStep(step))
        .build();
  }

  @Test
  void so_does_it_with_imported_histories_and_states() throws IOException {
    Command.Builder history = deleteEvents("a|1", 5).toBuilder();
    history.getDeleteEventsBuilder().setIsStart(true);
    Command.Builder state = putState("a|1", 7, 1, "state").toBuilder();
    state.getChangeStateBuilder().setIsStart(true);
    Command.Builder nextState = putState("a|1", 8, 2, "other").toBuilder();
    nextState.getChangeStateBuilder().setIsStart(true);

    requireGolden(
        "shard-level-2-imported.txt",
        List.of(
            request(1, 1, 1, history.build()),
            request(1, 2, 2, FIRST.append("a|1", 6, 6)),
            request(1, 3, 3, history.build()),
            request(1, 4, 4, state.build()),
            request(1, 5, 5, nextState.build())));
  }

  @Test
  void so_does_it_with_the_index_of_durable_states() throws IOException {
    requireGolden(
        "shard-level-2-states.txt",
        List.of(
            Commands.tagged(putState("a|old", 1, 1, "state"), "red"),
            request(1, 1, 1, Commands.tagged(putState("a|new", 1, 2, "state"), "blue")),
            request(1, 2, 2, Commands.indexStates()),
            request(1, 3, 3, deleteState("a|new", 2, 3))));
  }

  @Test
  void so_does_it_with_cuts_and_the_index_of_changes() throws IOException {
    List<Command> commands =
        List.of(
            FIRST.append("a|1", 1, 1),
            Commands.cutStep(CutStep.Kind.HOLD, 11),
            FIRST.append("a|1", 2, 2),
            Commands.cutStep(CutStep.Kind.RELEASE, 11),
            FIRST.append("a|1", 2, 2),
            saveSnapshot("a|1", 2, 22, "two"),
            Commands.cutStep(CutStep.Kind.KEEP, 11),
            Commands.cutStep(CutStep.Kind.END, 11),
            Commands.cutStep(CutStep.Kind.HOLD, 12),
            Commands.cutStep(CutStep.Kind.BREAK, 12),
            Commands.cutStep(CutStep.Kind.RELEASE, 12),
            putState("a|1", 1, 1, "state"),
            remember("a", false, "1"),
            Commands.cutStep(CutStep.Kind.HOLD, 13));

    requireGolden(
        "shard-level-2-cuts.txt",
        IntStream.range(0, commands.size())
            .mapToObj(i -> request(1, i + 1, i + 1, commands.get(i)))
            .toList());
  }

  @Test
  void so_does_it_with_the_claims_of_entity_types() throws IOException {
    requireGolden(
        "shard-level-2-types.txt",
        List.of(
            request(2, 1, 1, Commands.claimType("a", 2, 3)),
            request(1, 1, 1, Commands.claimType("a", 1, 2)),
            request(1, 2, 2, FIRST.append("a|1", 1, 1)),
            request(2, 2, 2, SECOND.append("a|1", 1, 1))));
  }

  @Test
  void so_does_it_with_an_erasure() throws IOException {
    requireGolden(
        "shard-level-2-erased.txt",
        List.of(
            request(1, 1, 1, FIRST.append("a|1", 1, 2, "red")),
            request(1, 2, 2, remember("a", false, "1")),
            request(1, 3, 3, Commands.eraseBelowLevel6("a|1")),
            request(1, 4, 4, Commands.eraseEntity("a", "1"))));
  }

  @Test
  void so_does_it_in_a_restore() throws IOException {
    Event.Builder event =
        Event.newBuilder().setSequenceNr(2).addTags("red").setEvent(Commands.object("event"));
    Batch.Builder batch = Batch.newBuilder().setIsOfFullBackup(true);
    Stream.of(
            BackupRecord.newBuilder()
                .setHistory(
                    History.newBuilder()
                        .setPersistenceId("a|1")
                        .setHighest(2)
                        .setDeletedTo(1)
                        .addEvents(
                            EventRecord.newBuilder()
                                .setEvent(event)
                                .setPrevious(1)
                                .setWriter("w")
                                .setOffset(70))),
            BackupRecord.newBuilder()
                .setSnapshot(
                    SavedSnapshot.newBuilder()
                        .setPersistenceId("a|1")
                        .setSnapshot(Snapshot.newBuilder().setSequenceNr(1))),
            BackupRecord.newBuilder()
                .setState(
                    DurableState.newBuilder()
                        .setPersistenceId("b|1")
                        .setState(StateRecord.newBuilder().setRevision(3).setOffset(71))),
            BackupRecord.newBuilder()
                .setRemembered(RememberedEntity.newBuilder().setType("a").setEntityId("1")))
        .forEach(record -> batch.addRecords(record.build().toByteString()));

    requireGolden(
        "shard-level-2-restore.txt",
        List.of(
            load(1, Load.newBuilder().setBegin("1-1.0")),
            load(2, Load.newBuilder().setCancel(true)),
            load(3, Load.newBuilder().setBegin("1-1.1")),
            load(4, Load.newBuilder().setBatch(batch)),
            request(1, 5, 5, SECOND.append("a|1", 3, 3)),
            load(
                6,
                Load.newBuilder()
                    .setOpen(
                        Opening.newBuilder().setPassedOffset(1L << 40).setClockShift(1L << 36))),
            request(1, 7, 7, SECOND.append("a|1", 3, 3))));
  }

  @Test
  void a_shard_at_level_3_answers_and_stores_rows_as_ever() throws IOException {
    long first = Counters.ticksAt(RowCommands.TIME * 1_000) * OneShard.SHARDS + 7;
    DeliveryId.Builder ofSender =
        DeliveryId.newBuilder().setPersistenceId("a|1").setReceiver("b|1");
    DeliveryId send = ofSender.setNumber(first + 2 * OneShard.SHARDS).build();
    DeliveryId next = ofSender.setNumber(first + 3 * OneShard.SHARDS).build();
    CommandKey automatic =
        CommandKey.newBuilder().setAutomatic(ByteString.copyFrom(new byte[16])).build();
    ExpireReceipts.Builder expiry = ExpireReceipts.newBuilder().setUpToOffset(Long.MAX_VALUE);
    expiry.addBatchesBuilder().setSecond(1);
    Rows.Builder received = RowCommands.received(send, OneShard.SHARDS, 5, 1_000);
    expiry.addAnswersBuilder().setShard(received.getSeen().getShard()).setPassed(6);
    List<Command> commands =
        List.of(
            Commands.cutStep(CutStep.Kind.HOLD, 11),
            Commands.cutStep(CutStep.Kind.END, 11),
            RowCommands.with(
                FIRST.append("a|1", 1, 1),
                RowCommands.keyed(RowCommands.given("key"), 2_000)
                    .addAllSends(Collections.nCopies(4, RowCommands.send("b|1", "send")))
                    .addSends(RowCommands.send("b|2", "send"))
                    .addTimers(RowCommands.timer("timer", 3_000))),
            RowCommands.with(putState("b|1", 1, 1, "state"), received),
            RowCommands.delivered(List.of(Delivery.newBuilder().setId(send).build())),
            RowCommands.failed(next, RowCommands.TIME + 1, "why"),
            RowCommands.drop(ofSender.setNumber(first + 4 * OneShard.SHARDS).build()),
            RowCommands.writeRows("b|1", RowCommands.keyed(automatic, 2_000)),
            RowCommands.writeRows("b|1", RowCommands.received(next, OneShard.SHARDS, 5, 2_000)),
            Command.newBuilder().setExpireReceipts(expiry).build(),
            RowCommands.writeRows("b|1", received));
    requireGolden(
        "shard-level-3-rows.txt",
        IntStream.range(0, commands.size())
            .mapToObj(i -> request(1, i + 1, i + 1, commands.get(i)))
            .toList());
  }

  private static Command load(long number, Load.Builder step) {
    step.setBackup(ByteString.copyFromUtf8("hash"));
    return request(1, number, number, Command.newBuilder().setLoad(step).build());
  }

  /** Nodes send each other these hashes. */
  @Test
  void topics_have_the_same_hashes_as_ever() {
    assertThat(
            List.of(
                Topics.NEW_ID,
                Topics.ofId("a|1"),
                Topics.ofTag(false, "red"),
                Topics.ofTag(true, "red"),
                Topics.ofSlice(false, "a|1"),
                Topics.ofSlice(true, "a|1")))
        .containsExactly(0, 1202895063, -163018140, -161366525, -226026164, -224374549);
  }

  private void requireGolden(String name, List<Command> commands) throws IOException {
    StringBuilder text = new StringBuilder();
    try (OneShard shard = new OneShard(directory, 7)) {
      for (Command command : commands) {
        Reply reply = shard.apply(command);
        text.append("command ").append(hex(command.toByteString().asReadOnlyByteBuffer()));
        text.append(" -> ")
            .append(reply.hasDone() ? reply.getDone().getNewest() : reply.getRefused().getReason())
            .append('\n');
      }
      shard.freeSpace();
      shard
          .contentOfLevel7()
          .forEach((key, value) -> text.append("key " + hex(key) + " = " + hex(value) + ".\n"));
    }
    Path file = Path.of("src/test/resources/golden", name);
    if (Boolean.getBoolean("tests.golden.write") && !Files.exists(file)) {
      Files.writeString(file, text);
    }
    assertThat(comparable(text.toString()))
        .containsExactlyElementsOf(comparable(Files.readString(file)));
  }

  /**
   * Leaves out how the positions of an index are spread over its entries, and the counters of that.
   * Releases have chosen differently, and each reads all forms.
   */
  private static List<String> comparable(String text) {
    List<String> lines = new ArrayList<>();
    Map<String, String> positions = new TreeMap<>();
    for (String line : text.lines().toList()) {
      Matcher entry = Pattern.compile("key ((?:6f|74)(.{8}).*) = (.*)\\.").matcher(line);
      if (entry.matches()) {
        String topic = entry.group(1).substring(0, 10 + 2 * Integer.parseInt(entry.group(2), 16));
        positions.merge(topic, entry.group(3), String::concat);
      } else {
        lines.add(line.replaceFirst("(key 63 = .{32}).+\\.", "$1."));
      }
    }
    positions.forEach(
        (topic, all) -> lines.add(topic + " = " + all.substring(0, Math.min(all.length(), 384))));
    return lines;
  }

  /** The first bytes of a long command stand for the rest, which repeats them. */
  private static String hex(ByteBuffer bytes) {
    byte[] first = new byte[Math.min(bytes.remaining(), 200)];
    bytes.get(bytes.position(), first);
    return HexFormat.of().formatHex(first);
  }
}
