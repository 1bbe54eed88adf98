package io.troupe.actors.internal.transport.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.internal.wire.HistoryNews;
import io.troupe.actors.internal.wire.RunHistory;
import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Node c is copied when its run 10 has counted to 5. Node a has seen that run count to 9. */
class HistoriesTest {
  private static final RunHistory COPY = first("c").withCount(5);
  private static final RunHistory LOST = COPY.withCount(9);

  private final Node a = new Node(first("a"), LOST);
  private final Node b = new Node(first("b"), first("c").withCount(2));

  private static final class Node {
    final List<Fork> ownForks = new ArrayList<>();
    final Map<Node, Exchange> exchanges = new HashMap<>();
    final Histories histories;

    Node(RunHistory own, RunHistory... others) {
      this.histories = new Histories(own, List.of(others), ownForks::add);
    }

    Exchange with(Node peer) {
      RunHistory its = peer.histories.table().own();
      return exchanges.computeIfAbsent(
          peer, met -> histories.meet(its.node(), its.directory(), its.incarnation()));
    }

    HistoryNews newsFor(Node peer) {
      return histories.table().newsFor(with(peer));
    }

    /** Passes an envelope, and returns whether its Raft messages count. */
    boolean hears(Node peer) {
      return histories.receive(with(peer), peer.newsFor(this));
    }

    boolean isOutvotedAmong(String... voters) {
      return histories
          .disputes()
          .isOutvotedAmong(List.of(voters).stream().map(NodeId::new).toList());
    }
  }

  private static RunHistory first(String node) {
    return new RunHistory(new NodeId(node), new UUID(0, node.hashCode()), 10, false, List.of(), 0);
  }

  @Test
  void a_restart_on_the_own_disk_is_no_fork() {
    Node c = new Node(LOST.startedAs(20).takingPart());

    assertThat(List.of(a.hears(c), c.hears(a), b.hears(a), a.hears(b))).containsOnly(true);
    assertThat(c.ownForks).isEmpty();
  }

  @Test
  void an_empty_disk_is_no_fork_and_does_not_hide_a_copy_that_follows_it() {
    Node empty = new Node(new RunHistory(COPY.node(), new UUID(1, 1), 20, true, List.of(), 0));

    assertThat(a.hears(empty)).isTrue();
    assertThat(a.hears(new Node(COPY.startedAs(30)))).isFalse();
  }

  @Test
  void a_copy_is_ignored_until_it_has_given_up_its_logs() {
    Node c = new Node(COPY.startedAs(20));

    assertThat(List.of(a.hears(c), c.hears(a))).containsOnly(false);
    c.histories.put(COPY.startedAs(20).withCount(1).settledUpTo(c.ownForks.get(0).end()));

    assertThat(List.of(a.hears(c), c.hears(a))).containsOnly(true);
    assertThat(a.hears(new Node(COPY.startedAs(30)))).as("the same copy again").isFalse();
  }

  @Test
  void a_copy_whose_clock_was_set_back_learns_of_the_fork_too() {
    Node c = new Node(COPY.startedAs(20));

    c.hears(new Node(first("a"), LOST.startedAs(30).withCount(1)));

    assertThat(c.ownForks).singleElement().extracting(Fork::end).isEqualTo(30L);
  }

  @Test
  void a_node_that_has_met_an_idle_copy_first_becomes_a_witness() {
    Node c = new Node(COPY.startedAs(20));

    assertThat(List.of(b.hears(c), b.hears(a), a.hears(b))).containsOnly(true);
    assertThat(b.hears(c)).isFalse();
  }

  @Test
  void counts_of_later_runs_that_pass_those_of_the_witness_hide_nothing() {
    Node c = new Node(COPY.startedAs(20).withCount(100).startedAs(30).withCount(100).startedAs(40));

    assertThat(List.of(a.hears(c), c.hears(a))).containsOnly(false);
    assertThat(c.ownForks).as("it has voted").isEmpty();
  }

  @Test
  void starts_in_which_nothing_is_stored_do_not_push_the_evidence_out() {
    RunHistory copy = COPY;
    for (int run = 20; run < 1_000; run++) {
      copy = copy.startedAs(run);
    }

    assertThat(a.hears(new Node(copy))).isFalse();
  }

  @Test
  void a_witness_that_has_missed_more_runs_than_are_listed_raises_no_false_alarm() {
    RunHistory own = LOST;
    for (int run = 0; run < RunHistory.MAX_RUNS; run++) {
      own = own.startedAs(20 + run).withCount(1);
    }

    assertThat(a.hears(new Node(own))).isTrue();
  }

  @Test
  void a_late_witness_learns_of_the_copy_from_the_node_that_went_on_with_it() {
    b.hears(new Node(COPY.startedAs(20).takingPart()));

    assertThat(List.of(a.hears(b), b.hears(a))).containsOnly(false);
    assertThat(a.isOutvotedAmong("a", "b", "c")).isTrue();
    assertThat(a.isOutvotedAmong("a", "b", "d")).as("without the copy").isFalse();
    assertThat(a.isOutvotedAmong("a", "c", "d")).as("with another witness").isFalse();
    assertThat(a.isOutvotedAmong("a", "b", "c", "d", "e")).isFalse();
    assertThat(b.isOutvotedAmong("a", "b", "c")).isFalse();
  }

  @Test
  void a_peer_that_has_worked_with_a_copy_of_this_running_node_outvotes_nobody() {
    RunHistory ofB = first("b").withCount(5);
    Node original = new Node(first("a").takingPart().withCount(9), LOST, ofB.withCount(9));
    Node clone =
        new Node(
            COPY.startedAs(20).withCount(1),
            ofB.startedAs(20).withCount(1),
            first("a").withCount(5).startedAs(20).withCount(1));

    assertThat(original.hears(clone)).isFalse();
    assertThat(original.isOutvotedAmong("a", "b", "c")).isFalse();
  }

  @Test
  void one_node_accepts_a_copy_for_all() {
    Node c = new Node(COPY.startedAs(20).takingPart());
    b.hears(c);
    assertThat(List.of(a.hears(b), b.hears(a), a.hears(c), c.hears(a))).containsOnly(false);

    assertThat(b.histories.accept(new NodeId("a"))).isFalse();
    assertThat(b.histories.accept(COPY.node())).isTrue();

    assertThat(List.of(a.hears(b), b.hears(a), c.hears(a), a.hears(c))).containsOnly(true);
  }

  @Test
  void raft_messages_wait_until_all_histories_have_come_and_then_none_is_repeated() {
    Node many =
        new Node(
            first("many"),
            IntStream.range(0, 300).mapToObj(n -> first("n" + n)).toArray(RunHistory[]::new));

    assertThat(a.hears(many)).isFalse();
    many.hears(a);
    assertThat(a.hears(many)).isTrue();
    many.hears(a);
    assertThat(many.newsFor(a).histories()).isEmpty();
  }

  @Test
  void the_table_is_bounded() {
    for (int n = 0; n < 2 * HistoryTable.MAX_DIRECTORIES; n++) {
      a.histories.put(first("n" + n).startedAs(20 + n));
    }

    assertThat(a.histories.table().all())
        .hasSize(HistoryTable.MAX_DIRECTORIES)
        .contains(first("a"));
  }
}
