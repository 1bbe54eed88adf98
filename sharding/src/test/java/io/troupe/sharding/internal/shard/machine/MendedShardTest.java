package io.troupe.sharding.internal.shard.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.FrozenState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.HoldEntity;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MendedShardTest {
  private static final String ID = "a|1";
  private static final Commands.Writer OLD = new Commands.Writer("old", 1);

  @TempDir private Path directory;
  private OneShard shard;

  @BeforeEach
  void fill() throws IOException {
    shard = new OneShard(directory.resolve("first"), 7);
    shard.apply(Commands.request(1, 1, 1, OLD.append(ID, 1, 5)));
    shard.apply(Commands.saveSnapshot(ID, 5, 10, "SECRET"));
  }

  @AfterEach
  void close() {
    shard.close();
  }

  private Command mend() {
    return MendCommands.mend(shard, ID, 99, MendCommands.snapshot("good"));
  }

  private void assertLateWritesAreRefused() {
    assertThat(
            shard.applyAll(
                List.of(
                    OLD.append(ID, 6, 6),
                    MendCommands.snapshotOfRun(ID, 1, 5, "late"),
                    OLD.delete(ID, 5))))
        .allMatch(Reply::hasRefused);
  }

  @Test
  void late_writes_of_the_old_actor_are_refused_also_after_its_node_has_claimed_the_id_again() {
    shard.apply(mend());
    assertLateWritesAreRefused();

    assertThat(shard.apply(Commands.claim(ID, 2, 1)).getDone().getIsFenced()).isTrue();
    assertLateWritesAreRefused();

    shard.applyAll(
        List.of(
            Commands.claim(ID, 3, 2), MendCommands.liftFence(ID, 3, 2), Commands.claim(ID, 4, 1)));
    assertThat(shard.apply(MendCommands.liftFence(ID, 2, 1)).hasRefused()).isTrue();
    assertLateWritesAreRefused();

    shard.apply(MendCommands.liftFence(ID, 4, 1));
    assertThat(shard.apply(new Commands.Writer("new", 1).append(ID, 6, 6)).hasDone()).isTrue();
  }

  static Command deleteKeepingMend(String id, long maxSequenceNr) {
    Command.Builder command = Command.newBuilder();
    command
        .getDeleteSnapshotsBuilder()
        .setPersistenceId(id)
        .setKeepsMend(true)
        .getCriteriaBuilder()
        .setMaxSequenceNr(maxSequenceNr)
        .setMaxTimestamp(Long.MAX_VALUE);
    return command.build();
  }

  private long mendedAtOfReplay() {
    return shard
        .read(Query.newBuilder().setEvents(ReadEvents.newBuilder().setPersistenceId(ID).setTo(9)))
        .getMendedAt();
  }

  @Test
  void a_replay_learns_of_a_mend_whose_snapshots_were_deleted_at_level_4() {
    Command.Builder rewind = mend().toBuilder();
    rewind.getMendBuilder().setRequest("to event 3");
    Command.Builder deleteAll = deleteKeepingMend(ID, 9).toBuilder();
    deleteAll.getDeleteSnapshotsBuilder().clearKeepsMend();

    assertThat(shard.applyAll(List.of(rewind.build(), deleteAll.build()))).allMatch(Reply::hasDone);

    assertThat(mendedAtOfReplay()).isEqualTo(5);
    shard.apply(Commands.deleteEvents(ID, 5));
    assertThat(mendedAtOfReplay()).isZero();
  }

  @Test
  void the_last_snapshot_with_a_mend_can_be_deleted_only_after_the_events() {
    shard.applyAll(
        List.of(
            mend(),
            Commands.claim(ID, 2, 1),
            MendCommands.liftFence(ID, 2, 1),
            MendCommands.snapshotOfRun(ID, 1, 6, "later")));

    assertThat(shard.apply(deleteKeepingMend(ID, 5)).hasDone()).isTrue();
    assertThat(shard.apply(deleteKeepingMend(ID, 6)).hasRefused()).isTrue();
    shard.apply(Commands.deleteEvents(ID, 5));
    assertThat(shard.apply(deleteKeepingMend(ID, 6)).hasDone()).isTrue();
  }

  @Test
  void a_mend_a_copy_or_a_build_of_views_that_an_erasure_overtakes_is_noted_for_another_scrub() {
    Command.Builder hold = Command.newBuilder();
    hold.getHoldEntityBuilder().setPersistenceId(ID).setHold(7).setStep(HoldEntity.Step.END);
    Command.Builder rows = Command.newBuilder();
    rows.getRebuildRowsBuilder().addEntitiesBuilder().setPersistenceId(ID);
    Command.Builder drop = Command.newBuilder();
    drop.getDropDeliveryBuilder().setPersistenceId(ID).setNumber(1);
    Command.Builder copy = Command.newBuilder();
    copy.getCopyEventsBuilder()
        .setSource(1)
        .addPartsBuilder()
        .getAppendBuilder()
        .setPersistenceId(ID)
        .setAfter(5);
    Command.Builder imported = Command.newBuilder();
    imported.getImportRowsBuilder().setPersistenceId(ID);
    List<Command> late =
        List.of(
            mend(),
            copy.build(),
            imported.build(),
            hold.build(),
            rows.build(),
            drop.build(),
            MendCommands.liftFence(ID, 2, 1));
    shard.apply(Commands.erase(ID));
    ErasedTraces traces = shard.link().erasedTraces();

    assertThat(late)
        .allSatisfy(command -> {
          traces.droppedUpTo(Long.MAX_VALUE);
          shard.apply(command);
          assertThat(traces.exist()).isTrue();
        });
  }

  @Test
  void any_change_after_the_plan_refuses_the_mend() {
    for (Command change :
        List.of(
            mend(),
            Commands.saveSnapshot(ID, 5, 11, "other"),
            Commands.deleteEvents(ID, 2),
            Commands.putState(ID, 1, 1, "state"),
            Commands.erase(ID),
            OLD.append(ID, 1, 5))) {
      Command planned = mend();
      assertThat(shard.apply(change).hasDone()).isTrue();
      MendStatus before = MendCommands.status(shard, ID);

      assertThat(shard.apply(planned).hasRefused()).isTrue();
      assertThat(MendCommands.status(shard, ID)).isEqualTo(before);
    }
  }

  @Test
  void the_replaced_data_reaches_a_new_replica_and_an_erasure_removes_it() throws IOException {
    shard.apply(mend());
    try (OneShard other = new OneShard(directory.resolve("second"), 7);
        FrozenState frozen = shard.machine().freeze();
        InputStream state = frozen.newStream()) {
      other.machine().restore(state);
      assertThat(MendCommands.status(other, ID).getLast().getSnapshots(0).getState())
          .isEqualTo(Commands.object("SECRET"));
    }

    shard.apply(Commands.erase(ID));
    shard.freeSpace();

    shard
        .content()
        .forEach((key, value) ->
            assertThat(UTF_8.decode(key) + " " + UTF_8.decode(value)).doesNotContain("SECRET", ID));
  }
}
