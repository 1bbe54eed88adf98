package io.troupe.management.internal.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.internal.dashboard.ClusterView.Node;
import io.troupe.management.internal.dashboard.GoneNodes.Gone;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GoneNodesTest {
  private static final Node A = new Node("a", "", true, false);
  private static final Node AWAY = new Node("b", "", false, false);
  private static final Node DRAINED = new Node("c", "", true, true);

  private final GoneNodes gone = new GoneNodes();

  @Test
  void a_replaced_node_and_a_drained_one_are_remembered_for_a_day() {
    assertThat(gone.next(List.of(A, AWAY, DRAINED), List.of(), 1)).isEmpty();
    gone.next(List.of(A, DRAINED), List.of(), 2);

    assertThat(gone.next(List.of(A), List.of(), 3))
        .containsExactly(new Gone("c", 3, false), new Gone("b", 2, true));
    assertThat(gone.next(List.of(A), List.of(), 3 + GoneNodes.KEPT.toMillis())).isEmpty();
  }

  @Test
  void a_restarted_node_hears_who_is_gone_and_forgets_a_node_that_is_back() {
    List<Gone> heard = List.of(new Gone("b", 2, true));
    gone.next(List.of(A), heard, 5);

    assertThat(gone.next(List.of(A), List.of(), 6)).isEqualTo(heard);
    assertThat(gone.next(List.of(A, new Node("b", "", true, false)), heard, 7)).isEmpty();
  }

  @Test
  void only_the_latest_are_kept() {
    List<Gone> many = IntStream.range(0, 50).mapToObj(it -> new Gone("n" + it, it, true)).toList();

    assertThat(gone.next(List.of(A), many, 50)).hasSize(GoneNodes.MAX_KEPT).contains(many.get(49));
  }
}
