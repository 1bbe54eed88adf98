package io.troupe.sharding.internal.cluster.downing;

import static io.troupe.sharding.internal.cluster.downing.Stores.THREE;
import static io.troupe.sharding.internal.cluster.downing.Stores.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.downing.SilenceReport;
import io.troupe.sharding.ring.Placement;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
            true,
            List.of(),
            3);
    StoreView view = Stores.view(A, moving, List.of());

    assertThat(view.isQuorum(nodes("ab")::contains)).isFalse();
    assertThat(view.mayBeQuorum(nodes("ab")::contains)).isTrue();
    assertThat(view.isQuorum(nodes("abd")::contains)).isTrue();
  }

  @Test
  void a_former_address_is_downed_without_a_majority_once_the_node_has_joined_again() {
    Downing downing = downing();
    Downing.Member former = member(1, Stores.address(B), true);
    Optional<StoreView> moved =
        Optional.of(new StoreView(A, Stores.placement("abcde", "abc", "cde"), Map.of(B, "new")));
    downing.decide(
        List.of(member(1, Stores.address(B), false)),
        1,
        Optional.of(Stores.view(A, THREE, List.of(B))));

    assertThat(downing.decide(List.of(former), 1, moved).down()).isEmpty();
    assertThat(downing.decide(List.of(former, member(2, "new", false)), 1, moved).down())
        .containsOnlyKeys(former);
  }

  @Test
  void a_member_that_this_node_never_met_is_spared_while_another_node_hears_it() {
    Downing downing = downing();
    List<Downing.Member> members = List.of(member(1, Stores.address(C), true));
    Optional<StoreView> store = Optional.of(Stores.view(A, THREE, List.of(B)));

    for (int round = 0; round < LONG; round++) {
      downing.onReport(B, silent());
      assertThat(downing.decide(members, 1, store).down()).isEmpty();
    }
    downing.onReport(B, silent(C));
    assertThat(downing.decide(members, 1, store).down()).hasSize(1);
  }

  @Test
  void a_report_keeps_its_bytes() {
    assertThat(HexFormat.of().formatHex(DowningActor.encode(A, silent(C, B))))
        .isEqualTo("0a0161120162120163");
  }

  @Test
  void a_report_of_quarantines_keeps_its_bytes() {
    PeerReport report = report(Set.of(), Set.of(C, B), 0);

    assertThat(HexFormat.of().formatHex(DowningActor.encode(A, report)))
        .isEqualTo("0a01611a01621a0163");
  }

  @Test
  void a_report_of_level_5_keeps_its_bytes() throws IOException {
    PeerReport report = new PeerReport(Set.of(), Set.of(), 0, 1, Set.of(B), Set.of(-2L), true);
    byte[] bytes = DowningActor.encode(A, report);

    assertThat(HexFormat.of().formatHex(bytes))
        .isEqualTo("0a0161e1030100000000000000ea030162f20308fefffffffffffffff80301");
    assertThat(DowningActor.decode(SilenceReport.parseFrom(bytes))).isEqualTo(report);
  }

  @Test
  void the_lowest_member_keeps_its_bytes() {
    assertThat(HexFormat.of().formatHex(DowningActor.encode(A, report(Set.of(), Set.of(), -2))))
        .isEqualTo("0a016129feffffffffffffff");
  }

  @Test
  void a_quarantine_is_reported() {
    List<Downing.Member> members = List.of(member(1, Stores.address(B), false));
    Optional<StoreView> store = Optional.of(Stores.view(A, THREE, List.of(B, C)));
    Downing downing = downing();
    downing.onQuarantinedBy(1);

    assertThat(downing.decide(members, 1, store).report().orElseThrow().quarantinedBy())
        .containsExactly(B);
  }

  @Test
  void a_quarantine_from_before_the_other_node_has_joined_counts_when_it_is_a_member() {
    Downing downing = downing();
    Optional<StoreView> store = Optional.of(Stores.view(A, THREE, List.of(B, C)));
    downing.onQuarantinedBy(1);
    assertThat(downing.decide(List.of(), 1, store).report().orElseThrow().quarantinedBy())
        .isEmpty();

    Downing.Decision joined =
        downing.decide(List.of(member(1, Stores.address(B), false)), 1, store);

    assertThat(joined.report().orElseThrow().quarantinedBy()).containsExactly(B);
  }

  /** The node a, whose cluster has the member 1, gets reports from b and c. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                        | b | c | reports | not counting | a | only seed | ends
          both are in another cluster   | 2 | 2 | 20 | '' | 1 | false | true
          both are in this cluster      | 1 | 1 | 20 | '' | 1 | false | false
          one is in another cluster     | 1 | 2 | 20 | '' | 1 | false | false
          each has a cluster of its own | 2 | 3 | 20 | '' | 1 | false | false
          both are in no cluster        | 0 | 0 | 20 | '' | 1 | false | false
          the reports end               | 2 | 2 | 4  | '' | 1 | false | false
          one is being filled           | 2 | 2 | 20 | c  | 1 | false | false
          this node can still join them | 2 | 2 | 20 | '' | 0 | false | false
          it would form a cluster again | 2 | 2 | 20 | '' | 1 | true  | false
          """)
  void a_member_ends_only_if_a_quorum_stays_in_one_other_cluster(
      String name,
      long b,
      long c,
      int reports,
      String notCounting,
      long a,
      boolean isOnlySeed,
      boolean ends) {
    Set<NodeId> unreliable = Set.copyOf(nodes(notCounting));
    Downing downing =
        new Downing(
            DOWN_AFTER, new Downing.Self(1, isOnlySeed, () -> false, () -> unreliable, () -> true));
    Optional<StoreView> store = Optional.of(Stores.view(A, THREE, nodes("bc")));
    Map<NodeId, Long> clusters = Map.of(A, a, B, b, C, c);
    List<Downing.Member> members =
        Stream.of(B, C)
            .filter(it -> a != 0 && clusters.get(it) == a)
            .map(it -> member(uidOf(it), Stores.address(it), false))
            .toList();
    downing.decide(members, a, store);

    for (int round = 1; round <= 2 * DOWN_AFTER; round++) {
      if (round <= reports) {
        downing.onReport(B, reportOf(B, clusters));
        downing.onReport(C, reportOf(C, clusters));
      }
      assertThat(downing.decide(members, a, store).downSelf().isPresent())
          .as("%s, round %d", name, round)
          .isEqualTo(ends && round >= DOWN_AFTER);
    }
  }

  @Test
  void a_member_stays_for_long_while_the_others_have_not_heard_of_its_join() {
    Downing downing = downing();
    List<Downing.Member> members =
        List.of(member(1, Stores.address(B), false), member(2, Stores.address(C), false));
    Optional<StoreView> store = Optional.of(Stores.view(A, THREE, nodes("bc")));
    int rounds = 0;

    do {
      downing.onReport(B, new PeerReport(Set.of(), Set.of(), 1, 1, Set.of(A), Set.of(), false));
      downing.onReport(C, new PeerReport(Set.of(), Set.of(), 1, 2, Set.of(A), Set.of(), false));
    } while (downing.decide(members, 1, store).downSelf().isEmpty() && ++rounds < 1_000);

    assertThat(rounds).isBetween(30 * DOWN_AFTER, 32 * DOWN_AFTER);
  }

  @Test
  void a_node_that_has_joined_no_cluster_stays_with_either_side() {
    PeerReport accuser = new PeerReport(Set.of(), Set.of(), 1, 2, Set.of(C), Set.of(1L), false);
    PeerReport accused = new PeerReport(Set.of(), Set.of(B), 1, 1, Set.of(C), Set.of(), false);
    PeerReport joining = new PeerReport(Set.of(), Set.of(), 0, 3, Set.of(A, B), Set.of(), false);
    Sides sides =
        new Sides(Stores.view(A, THREE, nodes("bc")), Map.of(A, accused, B, accuser, C, joining));

    assertThat(sides.staying()).containsOnly(B, C);
  }

  private static Downing downing() {
    return new Downing(DOWN_AFTER, new Downing.Self(9, false, () -> false, Set::of, () -> true));
  }

  private static Downing.Member member(long uid, String address, boolean isUnreachable) {
    return new Downing.Member(uid, address, isUnreachable, !isUnreachable);
  }

  private static PeerReport silent(NodeId... nodes) {
    return report(Set.of(nodes), Set.of(), 0);
  }

  private static PeerReport report(
      Set<NodeId> silent, Set<NodeId> quarantinedBy, long lowestMember) {
    return new PeerReport(silent, quarantinedBy, lowestMember, 0, Set.of(), Set.of(), false);
  }

  /** Returns a node's report, given the lowest member of each node's cluster, or 0 for none. */
  private static PeerReport reportOf(NodeId node, Map<NodeId, Long> clusters) {
    long own = clusters.get(node);
    Set<NodeId> outsiders =
        clusters.keySet().stream()
            .filter(it -> !it.equals(node) && (own == 0 || clusters.get(it) != own))
            .collect(Collectors.toSet());
    return new PeerReport(Set.of(), Set.of(), own, uidOf(node), outsiders, Set.of(), false);
  }

  private static long uidOf(NodeId node) {
    return List.of(A, B, C).indexOf(node) + 1L;
  }
}
