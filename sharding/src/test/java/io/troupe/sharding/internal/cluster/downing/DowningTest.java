package io.troupe.sharding.internal.cluster.downing;

import static io.troupe.sharding.internal.cluster.downing.Stores.THREE;
import static io.troupe.sharding.internal.cluster.downing.Stores.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Placement;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Single decisions. The simulator has whole clusters. */
class DowningTest {
  private static final int DOWN_AFTER = 8;
  private static final int LONG = 3 * DOWN_AFTER;
  private static final NodeId A = new NodeId("a");
  private static final NodeId B = new NodeId("b");
  private static final NodeId C = new NodeId("c");

  @Test
  void a_node_to_which_a_shard_is_moving_is_needed_too() {
    Placement moving =
        new Placement(
            THREE.table(),
            Map.of(0, nodes("acd")),
            List.of(),
            nodes("abc"),
            List.of(),
            Set.of(),
            true);
    StoreView view = Stores.view(A, moving, List.of());

    assertThat(view.isQuorum(nodes("ab")::contains)).isFalse();
    assertThat(view.mayBeQuorum(nodes("ab")::contains)).isTrue();
    assertThat(view.isQuorum(nodes("abd")::contains)).isTrue();
  }

  @Test
  void a_former_address_is_downed_without_a_majority_once_the_node_has_joined_again() {
    Downing downing = new Downing(DOWN_AFTER, () -> false, Set::of, () -> 3);
    Downing.Member former = member(1, Stores.address(B), true);
    Optional<StoreView> moved =
        Optional.of(new StoreView(A, Stores.placement("abcde", "abc", "cde"), Map.of(B, "new")));
    downing.decide(
        List.of(member(1, Stores.address(B), false)),
        Optional.of(Stores.view(A, THREE, List.of(B))));

    assertThat(downing.decide(List.of(former), moved).down()).isEmpty();
    assertThat(downing.decide(List.of(former, member(2, "new", false)), moved).down())
        .containsOnlyKeys(former);
  }

  @Test
  void a_member_that_this_node_never_met_is_spared_while_another_node_hears_it() {
    Downing downing = new Downing(DOWN_AFTER, () -> false, Set::of, () -> 3);
    List<Downing.Member> members = List.of(member(1, Stores.address(C), true));
    Optional<StoreView> store = Optional.of(Stores.view(A, THREE, List.of(B)));

    for (int round = 0; round < LONG; round++) {
      downing.onReport(B, silent());
      assertThat(downing.decide(members, store).down()).isEmpty();
    }
    downing.onReport(B, silent(C));
    assertThat(downing.decide(members, store).down()).hasSize(1);
  }

  @Test
  void a_report_keeps_its_bytes() {
    assertThat(HexFormat.of().formatHex(DowningActor.encode(A, silent(C, B), 0)))
        .isEqualTo("0a0161120162120163");
  }

  @Test
  void a_report_of_quarantines_keeps_its_bytes() {
    Report report = new Report(Set.of(), Set.of(C, B), Set.of(), Optional.of(C));

    assertThat(HexFormat.of().formatHex(DowningActor.encode(A, report, 0)))
        .isEqualTo("0a01611a01621a0163220163");
  }

  @Test
  void the_lowest_member_and_an_introduction_keep_their_bytes() {
    assertThat(HexFormat.of().formatHex(DowningActor.encode(A, silent(), -2)))
        .isEqualTo("0a016129feffffffffffffff");
    assertThat(HexFormat.of().formatHex(JoinActor.introduction(List.of("a", "b"))))
        .isEqualTo("0a01610a0162");
  }

  @Test
  void a_quarantine_is_reported_from_level_3() {
    List<Downing.Member> members = List.of(member(1, Stores.address(B), false));
    Optional<StoreView> store = Optional.of(Stores.view(A, THREE, List.of(B, C)));
    for (int level : List.of(2, 3)) {
      Downing downing = new Downing(DOWN_AFTER, () -> false, Set::of, () -> level);
      downing.onQuarantinedBy(1);

      assertThat(downing.decide(members, store).report().orElseThrow().quarantinedBy())
          .isEqualTo(level == 3 ? Set.of(B) : Set.of());
    }
  }

  @Test
  void a_quarantine_from_before_the_other_node_has_joined_counts_when_it_is_a_member() {
    Downing downing = new Downing(DOWN_AFTER, () -> false, Set::of, () -> 4);
    Optional<StoreView> store = Optional.of(Stores.view(A, THREE, List.of(B, C)));
    downing.onQuarantinedBy(1);
    assertThat(downing.decide(List.of(), store).report().orElseThrow().quarantinedBy()).isEmpty();

    Downing.Decision joined = downing.decide(List.of(member(1, Stores.address(B), false)), store);

    assertThat(joined.report().orElseThrow().quarantinedBy()).containsExactly(B);
  }

  @Test
  void a_quarantine_by_a_member_that_was_never_heard_is_reported_by_its_uid_from_level_4() {
    List<Downing.Member> members = List.of(member(-2, Stores.address(C), true));
    Optional<StoreView> store = Optional.of(Stores.view(A, THREE, List.of(B)));
    for (int level : List.of(3, 4)) {
      Downing downing = new Downing(DOWN_AFTER, () -> false, Set::of, () -> level);
      downing.onQuarantinedBy(-2);
      Report report = downing.decide(members, store).report().orElseThrow();

      assertThat(HexFormat.of().formatHex(DowningActor.encode(A, report, 0)))
          .isEqualTo(level == 4 ? "0a01613208feffffffffffffff" : "0a0161");
    }
  }

  @Test
  void a_node_names_nobody_to_end_while_it_does_not_know_a_reported_uid() {
    Downing downing = new Downing(DOWN_AFTER, () -> false, Set::of, () -> 4);
    List<Downing.Member> members = List.of(member(1, Stores.address(B), false));
    Optional<StoreView> store = Optional.of(Stores.view(A, THREE, List.of(B, C)));
    downing.decide(members, store);

    downing.onReport(C, new Report(Set.of(), Set.of(), Set.of(1L), Optional.empty()));
    assertThat(downing.decide(members, store).report().orElseThrow().toEnd()).contains(C);

    downing.onReport(C, new Report(Set.of(), Set.of(), Set.of(1L, 2L), Optional.empty()));
    assertThat(downing.decide(members, store).report().orElseThrow().toEnd()).isEmpty();
  }

  private static Downing.Member member(long uid, String address, boolean isUnreachable) {
    return new Downing.Member(uid, address, isUnreachable, !isUnreachable);
  }

  private static Report silent(NodeId... nodes) {
    return new Report(Set.of(nodes), Set.of(), Set.of(), Optional.empty());
  }
}
