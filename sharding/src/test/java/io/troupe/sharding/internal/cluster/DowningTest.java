package io.troupe.sharding.internal.cluster;

import static io.troupe.sharding.internal.cluster.DowningWorld.DOWN_AFTER;
import static io.troupe.sharding.internal.cluster.Stores.THREE;
import static io.troupe.sharding.internal.cluster.Stores.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Placement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DowningTest {
  private static final int LONG = 3 * DOWN_AFTER;
  private static final NodeId A = new NodeId("a");
  private static final NodeId B = new NodeId("b");
  private static final NodeId C = new NodeId("c");

  /** The store is on a, b and c; x and y have no Troupe. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                                     | singleton | killed | cut | from | downed | itself
          one node dies                              | a  | c  | '' | ''   | c  | ''
          the host of the singleton dies             | a  | a  | '' | ''   | a  | ''
          two of three die                           | '' | bc | '' | ''   | '' | ''
          two of three die, one with the singleton   | b  | bc | '' | ''   | '' | ''
          the survivor of three may run a singleton  | a  | bc | '' | ''   | '' | a
          a node is cut off                          | a  | '' | c  | abxy | c  | ''
          the host of the singleton is cut off       | a  | '' | a  | bcxy | a  | a
          most members are on the side of one node   | '' | '' | cxy | ab  | cxy | ''
          one link between nodes is cut              | a  | '' | a  | c    | '' | ''
          all nodes are cut from each other          | '' | '' | abc | abc | '' | ''
          a member without Troupe dies               | y  | x  | '' | ''   | x  | ''
          one with a singleton is cut off            | x  | '' | x  | abcy | x  | x
          one has no link to a node                  | '' | '' | x  | a    | x  | ''
          """)
  void only_what_the_store_can_do_without_is_downed(
      String name,
      String singleton,
      String killed,
      String cut,
      String from,
      String downed,
      String itself) {
    DowningWorld world = new DowningWorld(THREE, "abcxy", singleton);

    world.kill(killed).cut(cut, from).run(LONG);

    assertThat(world.downed).as(name).containsOnlyKeys(nodes(downed));
    assertThat(world.downedItself).containsExactlyInAnyOrderElementsOf(nodes(itself));
  }

  @Test
  void without_reports_a_member_is_not_downed_as_it_would_keep_its_singleton() {
    DowningWorld world = new DowningWorld(THREE, "abcx", "x", 1);

    assertThat(world.cut("x", "abc").run(LONG).downed).isEmpty();
  }

  @Test
  void a_short_cut_downs_nobody() {
    DowningWorld world = new DowningWorld(THREE, "abc", "a");

    world.cut("a", "bc").run(DOWN_AFTER - 1).heal().run(LONG);

    assertThat(world.downed).isEmpty();
    assertThat(world.ended).isEmpty();
  }

  @Test
  void the_majority_of_the_ring_spares_a_side_that_has_the_majority_of_a_shard() {
    DowningWorld world = new DowningWorld(Stores.placement("abc", "abc", "cde"), "abcde", "c");

    world.cut("ab", "cde").run(LONG);

    assertThat(world.downed).isEmpty();
    assertThat(world.ended).isEmpty();
  }

  @Test
  void a_node_is_spared_while_the_replicas_of_another_do_not_count() {
    DowningWorld world = new DowningWorld(THREE, "abc", "");
    world.wiped.add(B);

    assertThat(world.cut("c", "ab").run(LONG).downed).isEmpty();
    world.wiped.clear();
    assertThat(world.run(2).downed).containsOnlyKeys(C);
  }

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
    Downing downing = new Downing(DOWN_AFTER, () -> false, () -> true, () -> true);
    Downing.Member former = new Downing.Member(1, Stores.address(B), true);
    Optional<StoreView> moved =
        Optional.of(new StoreView(A, Stores.placement("abcde", "abc", "cde"), Map.of(B, "new")));
    downing.decide(
        List.of(new Downing.Member(1, Stores.address(B), false)),
        Optional.of(Stores.view(A, THREE, List.of(B))));

    assertThat(downing.decide(List.of(former), moved).down()).isEmpty();
    assertThat(downing.decide(List.of(former, new Downing.Member(2, "new", false)), moved).down())
        .containsOnlyKeys(former);
  }

  @Test
  void a_member_that_this_node_never_met_is_spared_while_another_node_hears_it() {
    Downing downing = new Downing(DOWN_AFTER, () -> false, () -> true, () -> true);
    List<Downing.Member> members = List.of(new Downing.Member(1, Stores.address(C), true));
    Optional<StoreView> store = Optional.of(Stores.view(A, THREE, List.of(B)));

    for (int round = 0; round < LONG; round++) {
      downing.onReport(B, Set.of());
      assertThat(downing.decide(members, store).down()).isEmpty();
    }
    downing.onReport(B, Set.of(C));
    assertThat(downing.decide(members, store).down()).hasSize(1);
  }

  @Test
  void a_report_keeps_its_bytes() {
    assertThat(HexFormat.of().formatHex(DowningActor.encode(A, Set.of(C, B))))
        .isEqualTo("0a0161120162120163");
  }

  @Test
  void under_random_cuts_a_quorum_stays_and_a_downed_singleton_has_ended_within_the_margin() {
    long first = Long.getLong("seed", 1);
    for (long seed = first; seed < first + Long.getLong("seeds", 100); seed++) {
      runRandomly(seed);
    }
  }

  private static void runRandomly(long seed) {
    Random random = new Random(seed);
    String stores = "abcdefg".substring(0, random.nextInt(3, 8));
    String members = stores + "xy";
    int copies = stores.length() >= 5 && random.nextBoolean() ? 5 : 3;
    Placement placement =
        Stores.placement(
            pick(random, stores, copies),
            IntStream.range(0, 2)
                .mapToObj(shard -> pick(random, stores, copies))
                .toArray(String[]::new));
    String singleton = pick(random, members, random.nextInt(2));
    DowningWorld world = new DowningWorld(placement, members, singleton);
    for (int change = 0; change < 6; change++) {
      String some = pick(random, members, random.nextInt(1, 4));
      switch (random.nextInt(6)) {
        case 0 -> world.heal();
        case 1 -> world.kill(some.substring(0, 1));
        case 2, 3 -> world.cut(some, members.replaceAll("[" + some + "]", ""));
        default -> world.cut(some, pick(random, members, random.nextInt(1, 4)));
      }
      for (int rounds = random.nextInt(1, 2 * DOWN_AFTER); rounds > 0; rounds--) {
        check(world.run(1), singleton, seed);
      }
    }
  }

  private static void check(DowningWorld world, String singleton, long seed) {
    assertThat(world.isQuorum(node -> !world.downed.containsKey(node)))
        .as("quorum, seed %d", seed)
        .isTrue();
    assertThat(world.downedItself).as("seed %d", seed).isSubsetOf(nodes(singleton));
    for (NodeId host : nodes(singleton)) {
      if (world.round - world.downed.getOrDefault(host, world.round) >= DOWN_AFTER) {
        assertThat(world.ended).as("singleton, seed %d", seed).contains(host);
      }
    }
  }

  private static String pick(Random random, String letters, int count) {
    List<String> all = new ArrayList<>(List.of(letters.split("", letters.length())));
    Collections.shuffle(all, random);
    return String.join("", all.subList(0, count));
  }
}
