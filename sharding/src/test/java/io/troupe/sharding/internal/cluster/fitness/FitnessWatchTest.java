package io.troupe.sharding.internal.cluster.fitness;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The watches of some nodes, which tick together and get their answers at once. */
class FitnessWatchTest {
  private static final NodeId A = new NodeId("a");
  private static final NodeId B = new NodeId("b");
  private static final NodeId C = new NodeId("c");
  private static final NodeId D = new NodeId("d");
  private static final NodeId E = new NodeId("e");
  private static final NodeId GUEST = new NodeId("guest");
  private static final Duration TICK = ofMillis(200);

  private final Map<NodeId, FitnessWatch> watches = new TreeMap<>();
  private final Map<NodeId, Set<NodeId>> reached = new HashMap<>();
  private final Map<NodeId, Duration> delays = new HashMap<>();
  private final Set<NodeId> everHandicapped = new HashSet<>();
  private final Map<NodeId, Long> gaps = new HashMap<>();
  private boolean losesNotes;
  private long nowNanos;

  @Test
  void a_node_that_a_guest_loses_gives_way_and_stays_on_probation_when_the_link_is_back() {
    start(A, B, C);
    Stream.of(A, B, C).forEach(node -> link(node, GUEST));
    pass(ofSeconds(1));

    cut(A, GUEST);
    pass(ofMillis(1_600));
    assertThat(everHandicapped).containsExactly(A);
    assertThat(at(A).isFitter(B)).isTrue();

    link(A, GUEST);
    pass(ofSeconds(19));
    assertThat(at(A).isFitter(B)).isFalse();
    assertThat(at(B).isFit(A)).isFalse();
    assertThat(at(B).fittest(List.of(A, C))).containsExactly(C);
    pass(ofSeconds(2));
    assertThat(at(B).isFit(A)).isTrue();
  }

  @Test
  void a_guest_that_reaches_no_majority_does_not_draw_all_leaders_to_its_node() {
    start(A, B, C);

    link(A, GUEST);
    pass(ofSeconds(10));

    assertThat(everHandicapped).isEmpty();
    assertThat(at(A).isFit(B)).isTrue();
  }

  @Test
  void a_node_that_starts_has_time_to_meet_all_and_a_late_meeting_costs_no_probation() {
    start(A, B, C);
    link(A, GUEST);
    link(B, GUEST);

    pass(ofSeconds(3));
    assertThat(everHandicapped).isEmpty();
    assertThat(at(A).isFit(C)).isFalse();
    pass(ofSeconds(1));
    assertThat(everHandicapped).containsExactly(C);

    link(C, GUEST);
    pass(ofSeconds(1));
    assertThat(at(A).isFit(C)).isTrue();
  }

  @Test
  void an_old_note_is_no_evidence_that_a_dead_node_lives() {
    start(A, B, C);
    losesNotes = true;

    cut(A, B);
    cut(C, B);
    pass(ofSeconds(10));

    assertThat(everHandicapped).isEmpty();
  }

  @Test
  void an_answer_that_has_waited_for_a_paused_node_is_no_evidence_either() {
    start(A, B, C);
    cut(A, B);
    FitnessWatch watch = watches.get(A);
    look(A, Duration.ZERO);
    FitnessNote answer = watches.get(C).answer(watch.question(nowNanos), reached.get(C), nowNanos);

    nowNanos += ofSeconds(5).toNanos();
    watch.onNote(answer);
    look(A, ofSeconds(5));

    assertThat(everHandicapped).isEmpty();
  }

  @Test
  void a_node_is_not_fit_before_it_has_compared_itself_with_another() {
    start(A, B, C);
    cut(A, B);
    FitnessWatch restarted = new FitnessWatch(B, ofMillis(600), nowNanos);
    watches.put(B, restarted);

    look(B, Duration.ZERO);
    watches.get(C).onNote(restarted.question(nowNanos));

    assertThat(at(C).isFit(B)).isFalse();
  }

  /** For all ways in which links among five nodes can be cut, and any first leader. */
  @Test
  @Tag("ci")
  void a_group_never_returns_to_a_node_and_ends_on_a_node_that_all_reach_if_there_is_one() {
    List<NodeId> all = List.of(A, B, C, D, E);
    for (int bits = 0; bits < 1 << 10; bits++) {
      start(A, B, C, D, E);
      int link = 0;
      for (int one = 0; one < 5; one++) {
        for (int other = 0; other < one; other++) {
          if ((bits >> link++ & 1) == 1) {
            cut(all.get(one), all.get(other));
          }
        }
      }
      pass(ofSeconds(3));
      Set<NodeId> withMajority =
          all.stream().filter(it -> reached.get(it).size() >= 3).collect(Collectors.toSet());
      boolean hasHub = all.stream().anyMatch(it -> reached.get(it).size() == 5);
      for (NodeId first : withMajority) {
        NodeId last = lastLeader(first, all);
        if (hasHub) {
          assertThat(reached.get(last)).as("%s", reached).containsAll(withMajority);
        }
      }
    }
  }

  private NodeId lastLeader(NodeId first, List<NodeId> voters) {
    List<NodeId> leaders = new ArrayList<>();
    for (List<NodeId> next = List.of(first); !next.isEmpty(); ) {
      assertThat(leaders).as("%s", reached).doesNotContain(next.get(0));
      leaders.add(next.get(0));
      Fitness fitness = at(next.get(0));
      next = fitness.fittest(voters.stream().filter(fitness::isFitter).toList());
    }
    return leaders.get(leaders.size() - 1);
  }

  @Test
  void a_node_that_is_late_for_seconds_gives_way_and_is_named_until_its_probation_ends() {
    start(A, B, C);

    delays.put(A, ofMillis(120));
    pass(ofSeconds(4));
    assertThat(everHandicapped).isEmpty();
    pass(ofSeconds(1));
    assertThat(at(A).isFitter(B)).isTrue();

    delays.clear();
    pass(ofSeconds(20));
    assertThat(watches.get(A).problems()).singleElement().asString().contains("CPU limit");
    pass(ofSeconds(3));
    assertThat(watches.get(A).problems()).isEmpty();
    assertThat(at(B).isFit(A)).isTrue();
  }

  @Test
  void one_long_pause_is_no_starvation() {
    start(A, B, C);

    nowNanos += ofSeconds(30).toNanos();
    look(A, ofSeconds(30));
    pass(ofSeconds(10));

    assertThat(everHandicapped).isEmpty();
  }

  @Test
  void no_node_is_starved_while_most_are_late() {
    start(A, B, C);

    delays.put(A, ofMillis(300));
    pass(ofSeconds(1));
    delays.put(B, ofMillis(200));
    pass(ofSeconds(30));

    assertThat(everHandicapped).isEmpty();
  }

  @Test
  void a_starved_node_that_all_reach_is_fitter_than_a_node_with_a_cut_link() {
    start(A, B, C);

    delays.put(C, ofMillis(120));
    cut(A, B);
    pass(ofSeconds(10));

    assertThat(at(A).isFitter(C)).isTrue();
    assertThat(at(C).isFitter(A)).isFalse();
  }

  @Test
  void a_node_whose_link_keeps_failing_is_not_fit_until_it_is_steady() {
    start(A, B, C);
    for (int gap = 0; gap < 8; gap++) {
      Stream.of(B, C).forEach(other -> cut(A, other));
      pass(ofSeconds(1));
      reached.values().forEach(nodes -> nodes.addAll(List.of(A, B, C)));
      pass(ofSeconds(3));
      assertThat(at(B).isFit(A)).isFalse();
      assertThat(at(B).isFit(C)).isTrue();
    }
    pass(ofSeconds(3));
    assertThat(at(B).isFit(A)).isTrue();
  }

  @Test
  void a_gap_between_two_ticks_counts_and_a_relapse_doubles_the_wait() {
    start(A, B, C);
    for (int seconds : List.of(5, 10)) {
      gaps.merge(A, 1L, Long::sum);
      pass(ofSeconds(seconds - 1));
      assertThat(at(B).isFit(A)).isFalse();
      assertThat(at(B).isFit(C)).isTrue();
      pass(ofSeconds(2));
      assertThat(at(B).isFit(A)).isTrue();
    }
  }

  @Test
  void a_node_that_was_downed_takes_no_leaders_and_gives_its_own_away() {
    start(A, B, C);
    watches.get(A).setDowned(true);
    pass(ofSeconds(1));

    assertThat(at(B).isFit(A)).isFalse();
    assertThat(at(A).isFitter(B)).isTrue();
  }

  private void start(NodeId... nodes) {
    for (NodeId node : nodes) {
      watches.put(node, new FitnessWatch(node, ofMillis(600), nowNanos));
      reached.put(node, new HashSet<>(List.of(nodes)));
    }
    pass(ofSeconds(1));
  }

  private void link(NodeId node, NodeId guest) {
    reached.get(node).add(guest);
  }

  private void cut(NodeId one, NodeId other) {
    reached.get(one).remove(other);
    reached.getOrDefault(other, new HashSet<>()).remove(one);
  }

  private Fitness at(NodeId node) {
    return watches.get(node).fitness();
  }

  private void pass(Duration time) {
    for (long tick = 0; tick < time.dividedBy(TICK); tick++) {
      nowNanos += TICK.toNanos();
      for (NodeId node : watches.keySet()) {
        List<NodeId> asked = look(node, delays.getOrDefault(node, Duration.ZERO));
        if (!losesNotes) {
          asked.forEach(peer -> ask(node, peer));
        }
      }
    }
  }

  private List<NodeId> look(NodeId node, Duration delay) {
    List<NodeId> store = List.copyOf(watches.keySet());
    List<NodeId> asked =
        watches
            .get(node)
            .look(
                store,
                Set.copyOf(reached.get(node)),
                peer -> gaps.getOrDefault(node, 0L) + gaps.getOrDefault(peer, 0L),
                delay,
                nowNanos);
    if (!at(node).own().equals(Handicap.NONE)) {
      everHandicapped.add(node);
    }
    return asked;
  }

  private void ask(NodeId node, NodeId peer) {
    FitnessNote question = watches.get(node).question(nowNanos);
    FitnessWatch asked = watches.get(peer);
    asked.onNote(question);
    watches.get(node).onNote(asked.answer(question, Set.copyOf(reached.get(peer)), nowNanos));
  }
}
