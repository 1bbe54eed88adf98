package io.troupe.sharding.internal.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.PeerFilter.Visitor;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.ring.KnownStore;
import io.troupe.sharding.internal.cluster.ring.RingStates;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.ring.Member;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.ring.Table;
import io.troupe.sharding.ring.Finding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This is node a, and it hears node c. The founders are a, b and c. */
class ForeignNodeFilterTest {
  private static final List<NodeId> FOUNDERS = Stream.of("a", "b", "c").map(NodeId::new).toList();

  private static final JoiningNodeFilter.Settings OPEN =
      new JoiningNodeFilter.Settings(Set.of(), List.of(), false, false, true);

  private List<String> reachable = List.of("a", "c");
  private long nowNanos;

  private ForeignNodeFilter node(long founded, boolean isRestored) {
    return in(new ForeignNodeFilter(OPEN, () -> {}), founded, isRestored);
  }

  private ForeignNodeFilter in(ForeignNodeFilter node, long founded, boolean isRestored) {
    node.connect(
        peer -> reachable.contains(peer.value()), () -> nowNanos, () -> nowNanos / 1_000_000);
    RingState.Builder state =
        RingState.newBuilder()
            .setFoundedMillis(founded)
            .setTable(Table.getDefaultInstance())
            .setIsRestored(isRestored);
    FOUNDERS.forEach(
        it -> state.addKeepers(it.value()).addMembers(Member.newBuilder().setNode(it.value())));
    node.onState(state.build());
    return node;
  }

  private static Visitor hello(String node, String says) {
    return new Visitor(new NodeId(node), "at-" + node, 1, says, false, false);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          # case, this store of time 20 is restored, the other's introduction, this node's message
          the same store,          true,  20 false,
          an empty disk,           true,  0 false,
          no filter,               true,  '',
          another deployment,      false, 10 false, is turned away
          an old node,             true,  10 false, is turned away
          a clock that was ahead,  true,  30 false, is turned away
          an earlier restore,      true,  10 true,  is turned away
          a later restore,         true,  30 true,  cannot join
          this is the old node,    false, 30 true,  cannot join
          a mistaken restore,      false, 30 true,  started by mistake
          """)
  void two_stores_are_kept_apart(String name, boolean isRestored, String says, String message) {
    ForeignNodeFilter node = node(20, isRestored);

    assertThat(node.refusal(hello("a", says)).isPresent()).as(name).isEqualTo(message != null);
    assertThat(node.problems())
        .map(Finding::line)
        .hasSize(message == null ? 0 : 1)
        .allMatch(it -> it.contains(message));
  }

  @Test
  void a_node_without_a_filter_is_turned_away_only_as_a_clone() {
    ForeignNodeFilter node = node(20, true);
    assertThat(node.refusal(hello("d", ""))).isEmpty();

    assertThat(node.refusal(new Visitor(new NodeId("d"), "at-d", 1, "", false, true))).isPresent();
    assertThat(node.problems()).map(Finding::line).singleElement().asString().contains("clones");
  }

  @Test
  void a_peer_that_has_not_told_its_store_is_dropped_when_it_names_an_older_one() {
    ForeignNodeFilter node = node(20, true);
    node.onAnswer(new NodeId("d"), "at-d", 1, new KnownStore(10, true, FOUNDERS));
    node.onAnswer(new NodeId("e"), "at-e", 1, new KnownStore(30, true, FOUNDERS));

    assertThat(node.refusal(hello("d", "0 false"))).isPresent();
    assertThat(node.refusal(hello("e", "0 false"))).isEmpty();
  }

  @Test
  void a_refusal_is_evidence_of_a_second_store_unless_the_member_of_that_name_runs() {
    List<KnownStore> evidence = new ArrayList<>();
    ForeignNodeFilter second = node(30, false);
    second.onEvidence((witness, store) -> evidence.add(store));

    for (String name : List.of("b", "c")) {
      String refusal = node(20, true).refusal(hello(name, second.introduction())).orElseThrow();
      second.refusal(new Visitor(new NodeId("a"), "at-a", 1, refusal, true, false));
    }

    assertThat(evidence).containsExactly(new KnownStore(20, true, FOUNDERS));
  }

  @Test
  void a_store_beside_which_the_member_has_run_is_no_second_store() {
    ForeignNodeFilter node = node(20, false);
    nowNanos = Duration.ofHours(1).toNanos();
    node.refusal(hello("c", "20 false"));
    reachable = List.of("a");

    assertThat(node.refusal(hello("c", "30 false"))).contains("20 false");
    assertThat(node.refusal(hello("c", "3600001 false"))).contains("20 false 20 true a,b,c");
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void a_node_without_a_store_answers_only_the_nodes_that_it_names(boolean isGuest) {
    ForeignNodeFilter node =
        new ForeignNodeFilter(
            new JoiningNodeFilter.Settings(Set.of("at-seed"), List.of(), isGuest, true, false),
            () -> {});

    assertThat(node.defers(hello("b", "10 false"), false)).isTrue();
    assertThat(node.defers(hello("empty", "0 false"), false)).isTrue();
    assertThat(node.deferred()).containsExactly("at-b");
    assertThat(node.problems()).as("it may only be slow to join").isEmpty();

    assertThat(node.defers(hello("seed", "20 false"), false)).isFalse();
    assertThat(node.defers(hello("member", "20 false"), true)).isFalse();
    assertThat(node.defers(hello("c", "20 false"), false))
        .as("the seed's store")
        .isEqualTo(isGuest);
    assertThat(node.defers(hello("b", "10 false"), false)).isTrue();
  }

  @Test
  void a_front_end_of_a_replaced_store_is_told_to_restart_and_nothing_of_a_directory() {
    JoiningNodeFilter.Settings guest =
        new JoiningNodeFilter.Settings(Set.of(), List.of(), true, true, false);
    ForeignNodeFilter node = in(new ForeignNodeFilter(guest, () -> {}), 10, false);

    node.refusal(hello("a", "20 true"));

    assertThat(node.problems().toString()).contains("restart this node").doesNotContain("data-dir");
  }

  @Test
  void a_stranger_that_has_stopped_is_no_problem_any_more() {
    ForeignNodeFilter node = node(20, true);
    node.refusal(hello("d", "10 false"));

    nowNanos += ForeignNodeFilter.FORGET_AFTER.toNanos() + 1;

    assertThat(node.problems()).map(Finding::line).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"EMPTY, true", "IN_USE, true", "LOADING, false", "RESTORED, false"})
  void only_a_shard_without_a_backup_shows_that_a_store_may_be_a_second_one(
      LoadStatus.Stage stage, boolean mayBeSecond) {
    LoadStatus status = LoadStatus.newBuilder().setStage(stage).build();
    StoreIdentity identity = new StoreIdentity(true, node(20, false), null);
    assertThat(identity.hasBegunEmpty()).as("a silent shard").isFalse();
    identity.onShard(status);
    assertThat(identity.hasBegunEmpty()).isEqualTo(mayBeSecond);
  }

  @Test
  void a_shard_tells_of_a_restore_that_the_ring_group_has_not_recorded() {
    ForeignNodeFilter node = node(20, false);

    new StoreIdentity(true, node, null)
        .onShard(LoadStatus.newBuilder().setStage(LoadStatus.Stage.RESTORED).build());

    assertThat(node.introduction()).isEqualTo("20 true");
  }

  @Test
  void a_restore_has_the_bytes_of_level_5() {
    RingCommand command = RingCommand.newBuilder().setRestored(true).build();
    RingState state = RingStates.after(command);
    ForeignNodeFilter node = node(1_800_000_000_000L, true);

    assertThat(Path.of("src/test/resources/golden/restored-level-5.txt"))
        .hasContent(
            "command %s\nstate %s\nintroduction %s\nrefusal %s"
                .formatted(
                    HexFormat.of().formatHex(command.toByteArray()),
                    HexFormat.of()
                        .formatHex(state.toBuilder().clearVersion().build().toByteArray()),
                    node.introduction(),
                    node.refusal(hello("b", "10 false")).orElseThrow()));
  }
}
