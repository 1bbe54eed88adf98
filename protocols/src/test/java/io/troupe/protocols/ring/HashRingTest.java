package io.troupe.protocols.ring;

import static io.troupe.protocols.ring.Members.key;
import static io.troupe.protocols.ring.Members.named;
import static io.troupe.protocols.ring.Members.node;
import static io.troupe.protocols.ring.Members.nodes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The rules of Karger's ring and of Dynamo's preference lists. */
class HashRingTest {
  private static final int KEYS = 10_000;

  /** One virtual node each, at the token given. */
  private static HashRing at(List<RingMember> members, long... tokens) {
    List<NodeId> order = members.stream().map(RingMember::node).toList();
    return HashRing.of(
        TokenHash.MURMUR3_X64_128, members, 1, (node, i) -> tokens[order.indexOf(node)]);
  }

  @Test
  void a_key_belongs_to_the_first_node_clockwise_from_its_token() {
    HashRing ring = at(named("a", "b", "c"), 100, 200, 300);

    assertThat(ring.ownerOf(101)).isEqualTo(node("b"));
    assertThat(ring.ownerOf(200)).isEqualTo(node("b"));
    assertThat(ring.ownerOf(201)).isEqualTo(node("c"));
  }

  @Test
  void after_the_last_node_comes_the_first_and_tokens_are_unsigned() {
    HashRing ring = at(named("a", "b", "c"), 100, Long.MAX_VALUE, -100);

    assertThat(ring.ownerOf(Long.MIN_VALUE)).isEqualTo(node("c"));
    assertThat(ring.ownerOf(-99)).isEqualTo(node("a"));
    assertThat(ring.ownerOf(-1)).isEqualTo(node("a"));
    assertThat(ring.ownerOf(0)).isEqualTo(node("a"));
    assertThat(ring.preferenceList(-100, 3)).isEqualTo(nodes("c", "a", "b"));
  }

  @Test
  void the_virtual_nodes_are_shown_clockwise_from_token_0() {
    HashRing ring = at(named("a", "b", "c"), -100, 100, Long.MAX_VALUE);

    assertThat(ring.virtualNodes())
        .containsExactly(
            new VirtualNode(100, node("b")),
            new VirtualNode(Long.MAX_VALUE, node("c")),
            new VirtualNode(-100, node("a")));
  }

  /** The search by leading bits against looking at every place. */
  @Test
  void the_owner_is_the_one_that_a_search_of_all_places_finds() {
    Random random = new Random(2);
    for (int size : new int[] {1, 2, 3, 17, 64, 100}) {
      long[] tokens = random.longs(size).toArray();
      List<RingMember> members = Members.equal(size);
      HashRing ring = at(members, tokens);
      long[] asked = IntStream.range(0, 1_000).mapToLong(i -> near(tokens, random)).toArray();

      for (long token : asked) {
        NodeId expected =
            IntStream.range(0, size)
                .boxed()
                .min((i, j) -> Long.compareUnsigned(tokens[i] - token, tokens[j] - token))
                .map(i -> members.get(i).node())
                .orElseThrow();
        assertThat(ring.ownerOf(token)).as("%x of %d", token, size).isEqualTo(expected);
      }
    }
  }

  private static long near(long[] tokens, Random random) {
    return random.nextBoolean()
        ? random.nextLong()
        : tokens[random.nextInt(tokens.length)] + random.nextInt(3) - 1;
  }

  @Test
  void when_a_node_joins_keys_move_only_to_it() {
    HashRing before = HashRing.of(Members.equal(9));
    HashRing after = HashRing.of(Members.equal(10));

    int moved = 0;
    for (int i = 0; i < KEYS; i++) {
      if (!after.ownerOf(key(i)).equals(before.ownerOf(key(i)))) {
        assertThat(after.ownerOf(key(i))).isEqualTo(Members.number(9).node());
        moved++;
      }
    }
    assertThat(moved).isBetween(KEYS / 10 * 8 / 10, KEYS / 10 * 12 / 10);
  }

  @Test
  void when_a_node_leaves_only_its_keys_move() {
    HashRing before = HashRing.of(Members.equal(10));
    List<RingMember> rest = new ArrayList<>(Members.equal(10));
    NodeId left = rest.remove(4).node();
    HashRing after = HashRing.of(rest);

    for (int i = 0; i < KEYS; i++) {
      if (!before.ownerOf(key(i)).equals(left)) {
        assertThat(after.ownerOf(key(i))).isEqualTo(before.ownerOf(key(i)));
      } else {
        assertThat(after.ownerOf(key(i))).isEqualTo(before.preferenceList(key(i), 2).get(1));
      }
    }
  }

  @Test
  void a_node_of_weight_three_owns_three_times_as_much() {
    HashRing ring = HashRing.of(named("a", "b*3", "c"));

    Spread balance =
        Spread.of(
            ring.members(),
            IntStream.range(0, 100_000).mapToObj(i -> ring.ownerOf(key(i))).toList());

    assertThat(balance.countOf(node("b"))).isBetween(54_000, 66_000);
    assertThat(balance.maxToShare()).isLessThan(1.2);
  }

  /** Measures the share of the token space, so that keys add no noise. */
  @Test
  void of_ten_nodes_the_fullest_owns_less_than_1_17_times_its_share_in_95_of_100_rings() {
    double[] fullest =
        IntStream.range(0, 200).mapToDouble(HashRingTest::fullestOfTen).sorted().toArray();

    assertThat(fullest[189]).as("p95 of %s", Arrays.toString(fullest)).isLessThanOrEqualTo(1.17);
  }

  private static double fullestOfTen(int cluster) {
    List<RingMember> members =
        IntStream.range(0, 10)
            .mapToObj(i -> RingMember.of(new NodeId("cluster-" + cluster + "-node-" + i)))
            .toList();
    HashRing ring = HashRing.of(members);
    int probes = 1 << 16;
    return Spread.of(
            members,
            IntStream.range(0, probes)
                .mapToObj(i -> ring.ownerOf((long) i << (Long.SIZE - 16)))
                .toList())
        .maxToShare();
  }

  @Test
  void a_preference_list_names_different_nodes_whatever_the_token() {
    HashRing ring = HashRing.of(Members.equal(5));

    for (int i = 0; i < KEYS; i++) {
      List<NodeId> list = ring.preferenceList(key(i), 5);
      assertThat(new HashSet<>(list)).hasSize(5);
      assertThat(list.get(0)).isEqualTo(ring.ownerOf(key(i)));
    }
  }

  @Test
  void a_preference_list_takes_the_first_node_of_each_rack_then_the_second_of_each() {
    HashRing ring = at(named("a@r1", "b@r1", "c@r2", "d@r1", "e@r2"), 10, 20, 30, 40, 50);

    assertThat(ring.preferenceList(5, 2)).isEqualTo(nodes("a", "c"));
    assertThat(ring.preferenceList(5, 5)).isEqualTo(nodes("a", "c", "b", "e", "d"));
    assertThat(ring.preferenceList(35, 3)).isEqualTo(nodes("d", "e", "a"));
  }

  @Test
  void a_shorter_preference_list_is_the_beginning_of_a_longer_one() {
    HashRing ring = HashRing.of(named("a@r1", "b@r1", "c@r2", "d*2@r3", "e@r2", "f@r1"));

    for (int i = 0; i < 1_000; i++) {
      List<NodeId> all = ring.preferenceList(key(i), 6);
      for (int n = 1; n < 6; n++) {
        assertThat(ring.preferenceList(key(i), n)).isEqualTo(all.subList(0, n));
      }
    }
  }

  @Test
  void more_nodes_than_there_are_cannot_be_asked_for() {
    HashRing ring = HashRing.of(Members.equal(3));

    assertThatIllegalArgumentException().isThrownBy(() -> ring.preferenceList(1, 4));
    assertThatIllegalArgumentException().isThrownBy(() -> ring.preferenceList(1, 0));
  }

  @Test
  void no_members_twice_the_same_or_weights_out_of_bounds_are_refused() {
    assertThatIllegalArgumentException().isThrownBy(() -> HashRing.of(List.of()));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HashRing.of(named("a", "b", "a*2")))
        .withMessageContaining("node a is named twice");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> named("a*101"))
        .withMessageContaining("weight of node a");
    assertThatIllegalArgumentException().isThrownBy(() -> named("a*0"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HashRing.of(TokenHash.MURMUR3_X64_128, Members.equal(3), 0));
  }
}
