package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.A;
import static io.troupe.protocols.raft.ReplicaFixture.B;
import static io.troupe.protocols.raft.ReplicaFixture.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LeaderSearchTest {
  private final Set<NodeId> down = new HashSet<>();
  private final LeaderSearch search = new LeaderSearch(() -> List.of(A, B, C), down::contains);

  @Test
  void without_hints_the_candidates_that_are_not_down_are_asked_in_turn() {
    down.add(B);

    assertThat(search.target()).contains(A);
    search.refused(A, Optional.empty());
    assertThat(search.target()).contains(C);
    search.lost(C);
    assertThat(search.target()).contains(A);
    assertThat(search.hint()).isEmpty();
  }

  @Test
  void if_all_are_down_they_are_still_asked_in_turn() {
    down.addAll(List.of(A, B, C));

    search.refused(B, Optional.empty());

    assertThat(search.target()).contains(C);
  }

  @Test
  void a_hint_is_followed_unless_it_names_the_asked_node_or_one_that_is_down() {
    down.add(B);

    assertThat(search.refused(A, Optional.of(A))).isFalse();
    assertThat(search.refused(C, Optional.of(B))).isFalse();
    assertThat(search.refused(A, Optional.of(C))).isTrue();
    assertThat(search.hint()).contains(C);
    assertThat(search.lost(A)).isFalse();
    assertThat(search.hint()).contains(C);
  }

  @Test
  void a_leader_is_confirmed_until_the_search_turns_to_another() {
    search.follow(Optional.of(B));

    assertThat(search.answered(B)).isTrue();
    assertThat(search.answered(B)).isFalse();
    search.refused(A, Optional.of(B));
    assertThat(search.confirmed()).contains(B);
    search.lost(B);
    assertThat(search.confirmed()).isEmpty();
  }

  @Test
  void without_candidates_a_hint_that_is_down_leaves_no_target() {
    LeaderSearch hintsOnly = new LeaderSearch(List::of, down::contains);
    hintsOnly.follow(Optional.of(B));
    assertThat(hintsOnly.forgetHintIfDown()).isFalse();

    down.add(B);

    assertThat(hintsOnly.forgetHintIfDown()).isTrue();
    assertThat(hintsOnly.target()).isEmpty();
  }
}
