package io.troupe.sharding.internal.shard.client;

import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.JournalException;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.LeaseIds;
import io.troupe.sharding.internal.base.ProjectionIds;
import io.troupe.sharding.internal.proto.restore.Batch;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.Opening;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Claim;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.proto.store.DeleteSnapshots;
import io.troupe.sharding.internal.proto.store.Erase;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShortNodesTest {
  private static final NodeId A = new NodeId("a");
  private static final NodeId B = new NodeId("b");
  private static final NodeId C = new NodeId("c");
  private static final Command APPEND =
      Command.newBuilder().setAppend(Append.getDefaultInstance()).build();

  private final Set<NodeId> away = new HashSet<>();
  private long nowNanos;
  private final ShortNodes nodes = new ShortNodes(() -> nowNanos, node -> !away.contains(node));

  private boolean refuses(Command command) {
    return nodes.refusal(command, 7, List.of(A, B, C)).isPresent();
  }

  @Test
  void a_shard_takes_writes_while_a_majority_has_room() {
    nodes.set(A, true);
    assertThat(refuses(APPEND)).isFalse();

    nodes.set(C, true);
    assertThat(nodes.refusal(APPEND, 7, List.of(C, B, A)).orElseThrow())
        .isInstanceOf(JournalException.Overloaded.class)
        .hasMessageContaining("has no effect: shard 7 is short of disk space on [a, c]");

    nodes.set(A, false);
    assertThat(refuses(APPEND)).isFalse();
  }

  @Test
  void a_short_node_is_not_filled_in_the_place_of_one_that_is_away() {
    away.add(B);
    nodes.set(A, true);
    assertThat(refuses(APPEND)).isTrue();
  }

  @Test
  void a_shard_without_a_short_node_is_left_to_wait_for_its_majority() {
    away.addAll(List.of(A, B));
    nodes.set(new NodeId("other"), true);
    assertThat(refuses(APPEND)).isFalse();
  }

  @Test
  void a_node_that_says_no_more_that_it_is_short_has_room() {
    nodes.set(A, true);
    nodes.set(B, true);
    nowNanos += ShortNodes.LIFETIME.toNanos();
    assertThat(refuses(APPEND)).isFalse();
  }

  @Test
  void only_commands_that_add_data_of_users_are_refused() {
    nodes.set(A, true);
    nodes.set(B, true);

    assertThat(List.of(stateOf("Cart|anna"), APPEND)).allMatch(this::refuses);
    assertThat(
            List.of(
                stateOf(ProjectionIds.PREFIX + "totals"),
                stateOf(LeaseIds.of("printer")),
                Command.newBuilder().setChangeState(ChangeState.getDefaultInstance()).build(),
                Command.newBuilder().setClaim(Claim.getDefaultInstance()).build(),
                Command.newBuilder().setCutStep(CutStep.getDefaultInstance()).build(),
                Command.newBuilder().setDeleteEvents(DeleteEvents.getDefaultInstance()).build(),
                Command.newBuilder().setDeleteSnapshots(DeleteSnapshots.newBuilder()).build(),
                Command.newBuilder().setErase(Erase.getDefaultInstance()).build()))
        .noneMatch(this::refuses);
  }

  /** Its shards would stay closed, also for reads and deletions. */
  @Test
  void a_restore_can_end_or_be_taken_back() {
    nodes.set(A, true);
    nodes.set(B, true);

    assertThat(refusesStep(Load.newBuilder().setBegin("backup"))).isTrue();
    assertThat(refusesStep(Load.newBuilder().setBatch(Batch.getDefaultInstance()))).isTrue();
    assertThat(refusesStep(Load.newBuilder().setOpen(Opening.getDefaultInstance()))).isFalse();
    assertThat(refusesStep(Load.newBuilder().setCancel(true))).isFalse();
  }

  @Test
  void snapshots_are_taken_as_long_as_deletions_of_events_follow_them() {
    nodes.set(A, true);
    nodes.set(B, true);

    assertThat(refuses(snapshotOf("anna"))).isFalse();
    assertThat(refuses(snapshotOf("anna"))).isTrue();
    assertThat(IntStream.range(0, 100).filter(id -> !refuses(snapshotOf("id-" + id)))).hasSize(3);

    refuses(
        Command.newBuilder()
            .setDeleteEvents(DeleteEvents.newBuilder().setPersistenceId("anna"))
            .build());
    assertThat(refuses(snapshotOf("bob"))).isFalse();
  }

  private static Command snapshotOf(String id) {
    return saveSnapshot(id, 1, 1, "x".repeat(1 << 20));
  }

  private boolean refusesStep(Load.Builder step) {
    return refuses(Command.newBuilder().setLoad(step).build());
  }

  private static Command stateOf(String id) {
    ChangeState.Builder change = ChangeState.newBuilder().setPersistenceId(id);
    return Command.newBuilder().setChangeState(change.setState(change.getState())).build();
  }
}
