package io.troupe.sharding.internal.shard.machine.records;

import static io.troupe.sharding.internal.shard.machine.Commands.claim;
import static io.troupe.sharding.internal.shard.machine.Commands.claimType;
import static io.troupe.sharding.internal.shard.machine.Commands.cutStep;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteEvents;
import static io.troupe.sharding.internal.shard.machine.Commands.deleteSnapshots;
import static io.troupe.sharding.internal.shard.machine.Commands.erase;
import static io.troupe.sharding.internal.shard.machine.Commands.putState;
import static io.troupe.sharding.internal.shard.machine.Commands.remember;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.Commands.Writer;
import io.troupe.sharding.internal.shard.machine.OneShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Entities start without claims of their own: run 1 leads in term 1, and run 2 in term 2. */
class TypeOwnersTest {
  private static final String ID = "account|1";
  private static final Writer OLD = new Writer("old", 1);
  private static final Writer NEW = new Writer("new", 2);
  private static final Command TAKEOVER = claimType("account", 2, 2);

  private final OneShard shard;

  TypeOwnersTest(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 7);
    shard.apply(claimType("account", 1, 1));
    shard.apply(OLD.append(ID, 1, 2));
  }

  @AfterEach
  void close() {
    shard.close();
  }

  private static Command with(Command command, Consumer<Command.Builder> change) {
    Command.Builder changed = command.toBuilder();
    change.accept(changed);
    return changed.build();
  }

  private Reply start(String id, long term) {
    ReadNewest.Builder newest = ReadNewest.newBuilder().setPersistenceId(id).setTerm(term);
    return shard.machine().query(Query.newBuilder().setNewest(newest).build());
  }

  static List<Named<Command>> ofTheOldLeader() {
    return List.of(
        named("next event", OLD.append(ID, 3, 3)),
        named("first event", OLD.append("account|2", 1, 1)),
        named("deletion", with(deleteEvents(ID, 2), it -> it.getDeleteEventsBuilder().setRun(1))),
        named(
            "snapshot",
            with(saveSnapshot(ID, 2, 1, "old"), it -> it.getSaveSnapshotBuilder().setRun(1))),
        named(
            "deletion of snapshots",
            with(deleteSnapshots(ID, 2), it -> it.getDeleteSnapshotsBuilder().setRun(1))),
        named(
            "durable state",
            with(putState(ID, 1, 1, "old"), it -> it.getChangeStateBuilder().setTerm(1))),
        named("claim of the id", with(claim(ID, 1, 1), it -> it.getClaimBuilder().setTerm(1))),
        named("claim of the type", claimType("account", 1, 1)));
  }

  @ParameterizedTest
  @MethodSource("ofTheOldLeader")
  void a_leader_may_write_until_the_next_has_claimed_the_type(Command command) {
    assertThat(shard.apply(command).hasDone()).isTrue();
  }

  @ParameterizedTest
  @MethodSource("ofTheOldLeader")
  void and_not_afterwards(Command late) throws IOException {
    shard.apply(TAKEOVER);
    assertThat(shard.apply(late).hasRefused()).isTrue();

    shard.machine().durableIndex();
    shard.restartMachine();

    assertThat(shard.apply(late).hasRefused()).isTrue();
    assertThat(start(ID, 2).getDone().getNewest()).isEqualTo(2);
    assertThat(shard.apply(NEW.append(ID, 3, 3)).hasDone()).isTrue();
  }

  @Test
  void an_entity_of_an_earlier_term_cannot_recover() {
    shard.apply(TAKEOVER);
    ReadEvents.Builder events = ReadEvents.newBuilder().setPersistenceId(ID).setTo(2).setRun(1);

    assertThat(start(ID, 1).hasRefused()).isTrue();
    assertThat(shard.machine().query(Query.newBuilder().setEvents(events).build()).hasRefused())
        .isTrue();

    shard.apply(claimType("account", 1, 3)); // its node leads again
    assertThat(start(ID, 1).hasRefused()).isTrue();
    assertThat(start(ID, 3).hasDone()).isTrue();
  }

  @Test
  void another_actor_takes_an_id_by_its_claim_and_keeps_it_until_an_entity_claims_it_too() {
    Writer plain = new Writer("plain", 3);
    shard.apply(claim(ID, 1, 3));
    assertThat(shard.apply(OLD.append(ID, 3, 3)).hasRefused()).isTrue();

    shard.apply(TAKEOVER);

    assertThat(shard.apply(plain.append(ID, 3, 3)).hasDone()).isTrue();
    assertThat(start(ID, 2).hasRefused()).isTrue();
  }

  @Test
  void other_types_and_imported_histories_are_not_kept_out() {
    shard.apply(TAKEOVER);
    Command history =
        with(
            deleteEvents("account|3", 5),
            it -> it.getDeleteEventsBuilder().setRun(1).setIsStart(true));

    assertThat(shard.applyAll(List.of(OLD.append("order|1", 1, 1), history)))
        .allMatch(Reply::hasDone);
  }

  @Test
  void an_erased_id_needs_its_own_claim() {
    shard.apply(erase(ID));
    assertThat(start(ID, 1).hasRefused()).isTrue();

    shard.machine().durableIndex();
    shard.restartMachine();

    assertThat(start(ID, 1).hasRefused()).isTrue();
    assertThat(start("account|2", 1).hasDone()).isTrue();
  }

  @Test
  void a_remembered_entity_that_has_written_nothing_can_be_erased() {
    shard.apply(remember("account", false, "2"));

    assertThat(shard.apply(erase("account|2")).getDone().getNewest()).isOne();
    assertThat(shard.apply(saveSnapshot("account|2", 0, 1, "late")).hasRefused()).isTrue();
    assertThat(shard.apply(erase("account|3")).getDone().getNewest()).isZero();
  }

  @Test
  void so_can_one_whose_id_is_left_only_among_the_changes_for_the_next_backup() {
    shard.applyAll(
        List.of(
            cutStep(CutStep.Kind.HOLD, 1),
            cutStep(CutStep.Kind.END, 1),
            remember("account", false, "2"),
            remember("account", true, "2"),
            saveSnapshot("account|3", 0, 1, "state"),
            deleteSnapshots("account|3", 0)));

    List<Command> erasures =
        List.of(erase("account|2"), erase("account|3"), erase("account|4"), erase("account|4"));
    assertThat(shard.applyAll(erasures))
        .map(reply -> reply.getDone().getNewest())
        .containsExactly(1L, 1L, 0L, 0L);
  }

  @Test
  void one_query_tells_a_new_entity_that_it_has_neither_events_nor_a_snapshot() {
    shard.apply(saveSnapshot(ID, 0, 1, "state"));

    assertThat(start("account|2", 1).getDone().getHasNoSnapshot()).isTrue();
    assertThat(start(ID, 1).getDone().getHasNoSnapshot()).isFalse();
  }
}
