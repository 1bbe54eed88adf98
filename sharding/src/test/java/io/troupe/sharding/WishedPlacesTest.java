package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WishedPlacesTest {
  private static final int SHARDS = 100;
  private static final NodeId A = new NodeId("a");
  private static final NodeId B = new NodeId("b");
  private static final NodeId C = new NodeId("c");
  private static final List<String> ALL =
      IntStream.range(0, SHARDS).mapToObj(String::valueOf).toList();

  private static Map<NodeId, List<String>> places(
      List<RingMember> members, Map<NodeId, List<String>> held) {
    WishedPlaces wished = WishedPlaces.of(SHARDS, members, held);
    return ALL.stream().collect(Collectors.groupingBy(wished::of));
  }

  private static List<RingMember> members(NodeId... nodes) {
    return List.of(nodes).stream().map(RingMember::of).toList();
  }

  /** The table has one row more than there are shards, as 101 is a prime. */
  private static void assertCount(Map<NodeId, List<String>> places, NodeId node, int expected) {
    assertThat(places.getOrDefault(node, List.of()).size()).isBetween(expected - 1, expected + 1);
  }

  private static long moved(Map<NodeId, List<String>> before, Map<NodeId, List<String>> after) {
    Map<String, NodeId> homes = new HashMap<>();
    before.forEach((node, shards) -> shards.forEach(shard -> homes.put(shard, node)));
    return after.entrySet().stream()
        .flatMap(entry ->
            entry.getValue().stream().filter(shard -> !entry.getKey().equals(homes.get(shard))))
        .count();
  }

  @Test
  void each_node_gets_its_weighted_share() {
    List<RingMember> members =
        List.of(RingMember.of(A).weighing(2), RingMember.of(B), RingMember.of(C));

    Map<NodeId, List<String>> places = places(members, Map.of());

    assertCount(places, A, 50);
    assertCount(places, B, 25);
    assertCount(places, C, 25);
  }

  @Test
  void a_node_that_comes_gets_its_share_and_nothing_else_moves() {
    Map<NodeId, List<String>> before = places(members(A, B), Map.of());

    Map<NodeId, List<String>> after = places(members(A, B, C), before);

    assertCount(after, C, 33);
    assertThat(moved(before, after)).isEqualTo(after.getOrDefault(C, List.of()).size());
  }

  @Test
  void when_all_shards_are_where_they_shall_be_none_moves() {
    Map<NodeId, List<String>> before = places(members(A, B, C), Map.of());

    assertThat(places(members(A, B, C), before)).isEqualTo(before);
  }

  @Test
  void shards_with_names_are_spread_too() {
    WishedPlaces wished = WishedPlaces.of(SHARDS, members(A, B), Map.of(A, List.of("north")));

    assertThat(
            IntStream.range(0, 200)
                .mapToObj(i -> wished.of("shard-" + i))
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
                .values())
        .allMatch(count -> count > 60);
  }
}
