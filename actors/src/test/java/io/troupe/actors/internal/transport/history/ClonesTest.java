package io.troupe.actors.internal.transport.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.internal.wire.RunHistory;
import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** All disks are copied when their runs 10 have counted to 5. The copies start as the runs 20. */
class ClonesTest {
  private static RunHistory atSnapshot(String node) {
    return new RunHistory(new NodeId(node), new UUID(0, node.hashCode()), 10, true, List.of(), 0)
        .withCount(5);
  }

  private static RunHistory original(String node) {
    return atSnapshot(node).withCount(9);
  }

  private static RunHistory copy(String node) {
    return atSnapshot(node).startedAs(20).takingPart().withCount(1);
  }

  private static List<Boolean> judgements(List<RunHistory> one, List<RunHistory> other) {
    return List.of(Clones.areApart(one, other), Clones.areApart(other, one));
  }

  @Test
  void both_sides_tell_a_clone_whichever_has_started_last() {
    List<RunHistory> clone = List.of(copy("c"), copy("a"));

    assertThat(judgements(List.of(original("a"), original("c")), clone)).containsOnly(true);
    assertThat(judgements(List.of(original("a").startedAs(30), original("c")), clone))
        .containsOnly(true);
  }

  @Test
  void a_clone_that_has_settled_its_forks_is_still_one() {
    assertThat(
            judgements(
                List.of(original("a").startedAs(30), original("c")),
                List.of(copy("c").settledUpTo(19), copy("a").settledUpTo(19))))
        .containsOnly(true);
  }

  @Test
  void a_node_that_was_added_to_the_clone_belongs_to_it() {
    assertThat(
            judgements(
                List.of(original("a"), original("c")), List.of(copy("d"), copy("a"), copy("c"))))
        .containsOnly(true);
  }

  @Test
  void an_idle_original_tells_a_clone_by_a_later_run_of_its_own_directory() {
    assertThat(
            Clones.areApart(
                List.of(atSnapshot("a"), atSnapshot("c")), List.of(copy("c"), copy("a"))))
        .isTrue();
  }

  @Test
  void old_copies_meet_their_witness_also_if_they_have_voted_together() {
    assertThat(
            judgements(
                List.of(original("a"), original("b"), original("c")),
                List.of(copy("c"), copy("b"), atSnapshot("a"))))
        .containsOnly(false);
  }

  @Test
  void a_late_hello_and_an_empty_disk_are_no_clones() {
    List<RunHistory> own =
        List.of(original("a").startedAs(30).takingPart(), original("c").startedAs(40).withCount(1));

    assertThat(Clones.areApart(own, List.of(atSnapshot("c"), atSnapshot("a")))).isFalse();
    assertThat(judgements(own, List.of(copy("empty")))).containsOnly(false);
  }
}
