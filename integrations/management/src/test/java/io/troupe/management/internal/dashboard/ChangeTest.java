package io.troupe.management.internal.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.internal.dashboard.ClusterView.Node;
import io.troupe.management.internal.dashboard.ClusterView.Shard;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChangeTest {
  private static final List<String> A_B = List.of("a", "b");
  private static final List<String> A_C = List.of("a", "c");
  private static final Shard LED_BY_A = new Shard(A_B, "a", List.of(), true);

  @Test
  void a_node_that_goes_and_the_shards_that_another_takes_are_one_line_each() {
    ClusterView before = view("", Collections.nCopies(6, LED_BY_A));
    ClusterView after = view("a", Collections.nCopies(6, new Shard(A_B, "b", List.of(), true)));

    assertThat(words(before, after))
        .containsExactly("a stopped answering", "b leads shards 0, 1, 2, 3 and 2 more");
  }

  @Test
  void a_move_is_told_when_it_begins_and_when_it_ends() {
    ClusterView before = view("", List.of(LED_BY_A));
    ClusterView moving = view("", List.of(new Shard(A_B, "a", A_C, true)));
    ClusterView after = view("", List.of(new Shard(A_C, "a", List.of(), true)));

    assertThat(words(before, moving)).containsExactly("shard 0 began to move from b to c");
    assertThat(words(moving, moving)).isEmpty();
    assertThat(words(moving, after)).containsExactly("shard 0 moved from b to c");
  }

  @Test
  void the_first_placement_and_another_order_of_the_same_nodes_are_no_change() {
    ClusterView placed = view("", List.of(LED_BY_A));
    Shard turned = new Shard(List.of("b", "a"), "a", List.of(), true);

    assertThat(words(view("", List.of()), placed)).isEmpty();
    assertThat(words(placed, view("", List.of(turned)))).isEmpty();
  }

  private static ClusterView view(String away, List<Shard> shards) {
    List<Node> nodes =
        Stream.of("a", "b", "c").map(it -> new Node(it, "", !it.equals(away), false)).toList();
    return new ClusterView("bank", "c", List.of(), List.of(), nodes, shards);
  }

  private static List<String> words(ClusterView before, ClusterView after) {
    return Change.between(before, after, 0).stream().map(Change::text).toList();
  }
}
