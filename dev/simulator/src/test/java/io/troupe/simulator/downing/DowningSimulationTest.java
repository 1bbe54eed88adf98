package io.troupe.simulator.downing;

import static io.troupe.simulator.downing.DowningWorld.DOWN_AFTER;
import static io.troupe.simulator.downing.Letters.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.cluster.downing.Downing;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole clusters, in chosen cases and under random faults. Each run checks E1 to E4. */
@Tag("ci")
class DowningSimulationTest {
  private static final int LONG = 5 * DOWN_AFTER;
  private static final Placement THREE = Letters.placement("abc", List.of("abc", "abc"), Map.of());

  private static DowningWorld world(String members, String singletonHosts) {
    return new DowningWorld(THREE, new DowningWorld.Setup(members, singletonHosts, true));
  }

  private static DowningWorld three(boolean hasDirectPort) {
    return new DowningWorld(THREE, new DowningWorld.Setup("abc", "", hasDirectPort));
  }

  private static DowningWorld five(String singletonHosts) {
    return new DowningWorld(
        Letters.placement("abcde", List.of("abcde", "abcde"), Map.of()),
        new DowningWorld.Setup("abcde", singletonHosts, true));
  }

  private static void assertEnded(DowningWorld world, String ended) {
    assertThat(world.nodes()).filteredOn(world::hasEnded).containsExactlyElementsOf(nodes(ended));
    assertThat(world.downed).isSubsetOf(nodes(ended));
  }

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
    DowningWorld world = world("abcxy", singleton);

    world.kill(killed).cut(cut, from).run(LONG);

    assertThat(world.downed).as(name).containsExactlyElementsOf(nodes(downed));
    assertThat(world.downedItself).containsOnlyKeys(nodes(itself));
  }

  @Test
  void a_short_cut_downs_nobody() {
    DowningWorld world = world("abc", "a");

    assertEnded(world.cut("a", "bc").run(DOWN_AFTER - 1).mend("a", "bc").run(LONG), "");
  }

  @Test
  void a_partition_that_heals_link_by_link_ends_nobody() {
    DowningWorld world = world("abcx", "").cut("abcx", "abcx").run(LONG);

    world.mend("a", "b").run(DOWN_AFTER - 1).mend("abcx", "abcx").run(LONG);

    assertEnded(world, "");
  }

  @Test
  void a_node_that_stays_away_is_downed_when_the_majority_has_been_back_for_down_after() {
    DowningWorld world = world("abc", "").cut("abc", "abc").run(LONG).mend("a", "b");

    assertThat(world.run(DOWN_AFTER - 1).downed).isEmpty();
    assertThat(world.run(2).downed).isEqualTo(Set.copyOf(nodes("c")));
  }

  @Test
  void the_majority_of_the_ring_spares_a_side_that_has_the_majority_of_a_shard() {
    DowningWorld world =
        new DowningWorld(
            Letters.placement("abcde", List.of("abc", "cde"), Map.of()),
            new DowningWorld.Setup("abcde", "c", true));

    assertEnded(world.cut("ab", "cde").run(LONG), "");
  }

  @Test
  void the_time_in_which_the_replicas_of_another_node_do_not_count_does_not_count() {
    DowningWorld world = world("abc", "").wipe("b");

    assertThat(world.cut("c", "ab").run(LONG).downed).isEmpty();
    assertThat(world.fill("b").run(DOWN_AFTER - 1).downed).isEmpty();
    assertThat(world.run(2).downed).isEqualTo(Set.copyOf(nodes("c")));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                                    | singletons | by | of | ended | without the own port
          a node quarantines all                    | ''  | c | abxy | c | c
          the same, and all may run singletons      | abc | c | abxy | c | c  | c
          a member without Troupe quarantines all   | ''  | x | abcy | x | x
          a node quarantines another                | ''  | c | a    | a | ''
          a node quarantines one without Troupe     | ''  | c | x    | x | x
          a node quarantines one without replicas   | ''  | c | g    | g | g
          """)
  void a_quarantine_ends_one_member(
      String name, String singletons, String by, String of, String ended, String endedWithoutPort) {
    Map.of(
            new DowningWorld.Setup("abcgxy", singletons, true), ended,
            new DowningWorld.Setup("abcgxy", singletons, false), endedWithoutPort)
        .forEach((setup, expected) ->
            assertEnded(new DowningWorld(THREE, setup).quarantine(by, of).run(LONG), expected));
  }

  @Test
  void a_node_that_quarantines_two_replicas_of_its_shard_ends_in_their_place() {
    DowningWorld world =
        new DowningWorld(
            Letters.placement("abcde", List.of("abc", "cde"), Map.of()),
            new DowningWorld.Setup("abcde", "", true));

    assertEnded(world.quarantine("c", "ab").run(LONG), "c");
  }

  @Test
  void a_quarantined_node_stays_until_the_store_can_do_without_it() {
    DowningWorld world = three(true).kill("b").quarantine("c", "a");

    assertEnded(world.run(LONG), "b");
    assertThat(world.wipe("b").restart("b").run(LONG).nodes()).noneMatch(world::hasEnded);
    assertThat(world.downed).containsExactlyElementsOf(nodes("b"));
    assertThat(world.fill("b").run(LONG).downedItself).containsOnlyKeys(nodes("a"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_removed_node_ends_when_it_is_back(boolean hasDirectPort) {
    DowningWorld world = three(hasDirectPort).cut("c", "ab").run(LONG);

    assertEnded(world.mend("c", "ab").run(hasDirectPort ? DOWN_AFTER + 1 : 1), "c");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_node_that_was_removed_in_a_pause_ends(boolean hasDirectPort) {
    DowningWorld world = three(hasDirectPort).pause("c").run(LONG);

    assertEnded(world.resume("c").run(Downing.REPORT_ROUNDS + DOWN_AFTER + 1), "c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "ab"})
  void a_removed_node_ends_although_the_others_have_restarted(String restarted) {
    DowningWorld world = three(true).cut("c", "ab").run(LONG).kill(restarted).restart(restarted);

    assertEnded(world.mend("c", "ab").run(LONG), "c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "de"})
  void two_removed_nodes_of_five_end_with_or_without_artery(String withoutArtery) {
    DowningWorld world = five("").cutArtery(withoutArtery, "abc").cut("de", "abc").run(LONG);

    assertEnded(world.mend("de", "abc").run(DOWN_AFTER + 1), "de");
  }

  @Test
  void a_removed_singleton_ends_without_artery_although_no_node_that_it_hears_has_a_majority() {
    DowningWorld world = five("e").pause("e").run(LONG).cutArtery("e", "abcd").cut("abcd", "abcd");

    assertEnded(world.resume("e").run(2), "e");
  }

  @Test
  void a_dead_node_is_downed_although_artery_fails_between_the_other_two() {
    assertThat(three(true).cutArtery("a", "b").kill("c").run(LONG).downed)
        .containsExactlyElementsOf(nodes("c"));
  }

  @Test
  void a_quarantine_ends_although_artery_never_tells_of_it() {
    assertEnded(three(true).cutArtery("c", "a").quarantine("c", "a").run(LONG), "a");
  }

  @Test
  void a_removed_node_ends_if_only_its_restart_can_bring_a_majority() {
    DowningWorld world = three(false).cut("c", "ab").run(LONG).kill("b");

    assertEnded(world.mend("c", "ab").run(LONG), "bc");
  }

  @Test
  void a_singleton_that_was_removed_in_a_pause_ends_although_the_store_needs_its_node() {
    DowningWorld world = world("abc", "a").pause("a").run(LONG).kill("c");

    assertEnded(world.resume("a").run(1), "ac");
  }

  @Test
  void a_node_in_quarantine_with_all_stays_if_the_others_do_not_reach_each_other() {
    DowningWorld world = three(true).cut("a", "b").run(DOWN_AFTER - 2);

    assertEnded(world.quarantine("c", "ab").run(LONG), "");
  }

  @Test
  void a_node_in_quarantine_with_all_ends_if_the_others_reach_each_other_again() {
    DowningWorld world = three(true).cut("a", "b").run(LONG).mend("a", "b").run(1);

    assertEnded(world.quarantine("c", "ab").run(LONG), "c");
  }

  @Test
  void a_node_without_replicas_downs_nobody_while_the_replicas_do_not_reach_each_other() {
    DowningWorld world = world("abcgx", "").cut("abc", "abcx");

    assertEnded(world.run(LONG), "");
  }

  @Test
  void a_node_that_blocks_the_majority_ends_although_a_node_without_replicas_hears_both_sides() {
    DowningWorld world = new DowningWorld(THREE, new DowningWorld.Setup("abcg", "", false));

    assertEnded(world.kill("b").quarantine("c", "a").run(LONG), "ab");
  }

  @Test
  void a_quarantine_ends_although_its_two_nodes_have_never_reached_each_other() {
    DowningWorld world = three(true);

    world.kill("a").restart("a").pause("c").run(1);

    assertEnded(world.quarantine("a", "c").resume("c").run(LONG), "c");
  }

  @ParameterizedTest
  @ValueSource(
      longs = {
        741571113, 741572394, 741578790, 741585243, 741596910, 741597475, 741599712, 814548550,
        814555315, 233769989
      })
  void seeds_with_rare_combinations_of_cut_links_and_quarantines_keep_the_invariants(long seed) {
    DowningSimulations.DOWNING.runSeeds(seed, 1);
  }

  @Test
  void under_several_faults_at_once_a_member_ends_only_when_it_must() {
    assertThat(DowningSimulations.DOWNING.runSeeds(1, 50).others()).isNotEmpty();
  }
}
