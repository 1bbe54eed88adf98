package io.troupe.sharding.internal.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.bootstrap.PekkoAccess.Membership;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The node a, of a store on a, b and c. A contact point that does not tell its address is "?". */
class ClusterFormationTest {
  private static final int WAIT = 60;
  private static final int SOON = 6;

  private final ClusterFormation forming = new ClusterFormation(address("a"), WAIT);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                                 | voters | listed | heard | outside | role | forms
          all nodes have started again           | abc | bc  | bc | bc | first  | soon
          the first node does not form one       | abc | bc  | bc | bc | leader | late
          it is for others to form one           | abc | bc  | bc | bc | none   | never
          one stays away                         | abc | bc  | b  | b  | leader | late
          one stays away, and is not listed      | abc | b   | b  | b  | both   | late
          one stays away, and another leads      | abc | bc  | b  | b  | first  | never
          one runs, and is slow to answer        | abc | bc  | bc | b  | both   | never
          nobody answers                         | abc | bc  | '' | '' | both   | never
          only nodes without replicas answer     | abc | xy  | xy | xy | both   | never
          a seed node without replicas is silent | abc | bx  | bc | bc | both   | late
          a contact point is silent              | abc | bc? | bc | bc | both   | late
          a first start                          | ''  | bc  | bc | bc | both   | soon
          a first start without a founder        | ''  | b   | b  | b  | both   | never
          a silent node may have a store         | ''  | bc? | bc | bc | both   | never
          """)
  void a_cluster_is_formed_only_if_no_majority_may_be_in_one(
      String name,
      String voters,
      String listed,
      String heard,
      String outside,
      String role,
      String forms) {
    ClusterFormation.Nodes known = known(voters, listed, heard);

    assertThat(formsWithin(SOON, known, outside, role)).as(name).isEqualTo(forms.equals("soon"));
    assertThat(formsWithin(WAIT - SOON, known, outside, role)).isEqualTo(forms.equals("soon"));
    assertThat(formsWithin(WAIT, known, outside, role)).isEqualTo(!forms.equals("never"));
  }

  @Test
  void a_new_leader_waits_for_the_whole_time() {
    ClusterFormation.Nodes known = known("abc", "bc", "b");
    assertThat(formsWithin(2 * WAIT, known, "b", "none")).isFalse();

    assertThat(formsWithin(WAIT, known, "b", "leader")).isFalse();
    assertThat(formsWithin(SOON, known, "b", "leader")).isTrue();
  }

  @Test
  void answers_from_before_a_node_was_the_first_do_not_count() {
    ClusterFormation.Nodes known = known("abc", "bc", "bc");
    assertThat(formsWithin(SOON, known, "bc", "none")).isFalse();

    assertThat(formsWithin(2 * WAIT, known, "b", "both")).isFalse();
  }

  @Test
  void the_leader_gives_way_to_a_first_node_that_returns_at_the_last_moment() {
    assertThat(formsWithin(WAIT, known("abc", "bc", "b"), "b", "leader")).isFalse();

    assertThat(formsWithin(2 * SOON, known("abc", "bc", "bc"), "bc", "leader")).isFalse();
  }

  @Test
  void the_wait_begins_again_after_a_member_has_answered() {
    ClusterFormation.Nodes known = known("abc", "bc", "b");
    assertThat(formsWithin(WAIT, known, "b", "both")).isFalse();

    forming.onAnswer("member", WAIT, Membership.MEMBER);

    assertThat(forming.members()).containsExactly("member");
    assertThat(formsWithin(WAIT, known, "b", "both")).isFalse();
    assertThat(formsWithin(WAIT, known, "b", "both")).isTrue();
  }

  /**
   * The first node starts twice at the same address, or its link to c heals, at any moment of the
   * wait of the leader. A node needs a round to become a member.
   */
  @ParameterizedTest
  @CsvSource({"true, a", "false, a", "true, b", "false, b"})
  void the_first_node_and_the_leader_never_both_form_a_cluster(boolean restarts, String first) {
    for (int start = WAIT - 2 * SOON; start < WAIT + 2 * SOON; start++) {
      Map<String, ClusterFormation> nodes =
          new TreeMap<>(
              Map.of(
                  "a",
                  new ClusterFormation(address("a"), WAIT),
                  "b",
                  new ClusterFormation(address("b"), WAIT)));
      Map<String, Integer> formed = new TreeMap<>();
      for (int now = 0; now < 2 * WAIT; now++) {
        if (restarts && now == start) {
          nodes.put(first, new ClusterFormation(address(first), WAIT));
        }
        for (String name : nodes.keySet()) {
          if (!formed.containsKey(name)) {
            boolean isFirst = name.equals(first);
            String other = name.equals("a") ? "b" : "a";
            ClusterFormation own = nodes.get(name);
            long round = own.nextRound();
            if (own.decide(knownTo(name, "abc", other + "c", other + "c"), isFirst, !isFirst)) {
              formed.put(name, now);
            }
            boolean isMember = formed.getOrDefault(other, now) < now;
            own.onAnswer(
                address(other), round, isMember ? Membership.MEMBER : standing(nodes.get(other)));
            if (!isFirst || now >= start) {
              own.onAnswer(address("c"), round, Membership.OUTSIDE);
            }
          }
        }
      }
      assertThat(formed).as("from round %d", start).hasSize(1);
    }
  }

  @Test
  void a_late_answer_to_an_earlier_question_does_not_hide_a_member() {
    forming.onAnswer("member", 2, Membership.MEMBER);
    forming.onAnswer("member", 1, Membership.OUTSIDE);

    assertThat(forming.members()).containsExactly("member");
  }

  /** The gateway does not hear c, which may be the first node. */
  @Test
  void the_leader_waits_for_the_last_answer_of_a_node_that_is_no_peer() {
    ClusterFormation.Nodes known = known("abc", "bc", "b");
    assertThat(formsWithin(WAIT, known, "bc", "leader")).isFalse();

    assertThat(formsWithin(ClusterFormation.ANSWER_ROUNDS, known, "b", "leader")).isFalse();
    assertThat(formsWithin(SOON, known, "b", "leader")).isTrue();
  }

  /** Each names itself as the first seed node, or they lead two stores with the same seed nodes. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void one_of_two_candidates_of_the_same_kind_goes_on(boolean areFirst) {
    ClusterFormation other = new ClusterFormation(address("b"), WAIT);
    boolean forms = false;
    for (int round = 1; round < 2 * WAIT && !forms; round++) {
      forming.nextRound();
      other.nextRound();
      forms = forming.decide(known("abc", "bc", "bc"), areFirst, !areFirst);
      assertThat(other.decide(knownTo("b", "abc", "ac", "ac"), areFirst, !areFirst)).isFalse();
      forming.onAnswer(address("b"), round, standing(other));
      other.onAnswer(address("a"), round, standing(forming));
      forming.onAnswer(address("c"), round, Membership.OUTSIDE);
      other.onAnswer(address("c"), round, Membership.OUTSIDE);
    }
    assertThat(forms).isTrue();
  }

  private static Membership standing(ClusterFormation node) {
    return node.isCandidate() ? Membership.CANDIDATE : Membership.OUTSIDE;
  }

  private static String address(String name) {
    return "pekko://bank@" + name + ":1";
  }

  private static List<NodeId> nodes(String letters) {
    return letters.chars().mapToObj(letter -> new NodeId(Character.toString(letter))).toList();
  }

  private boolean formsWithin(
      int rounds, ClusterFormation.Nodes known, String outside, String role) {
    for (int i = 0; i < rounds; i++) {
      long round = forming.nextRound();
      if (forming.decide(known, role.matches("first|both"), role.matches("leader|both"))) {
        return true;
      }
      addresses(outside).forEach(address -> forming.onAnswer(address, round, Membership.OUTSIDE));
    }
    return false;
  }

  private static ClusterFormation.Nodes known(String voters, String listed, String heard) {
    return knownTo("a", voters, listed, heard);
  }

  private static ClusterFormation.Nodes knownTo(
      String self, String voters, String listed, String heard) {
    return new ClusterFormation.Nodes(
        new NodeId(self),
        nodes("abc"),
        nodes(voters),
        nodes(heard).stream().collect(Collectors.toMap(it -> it, it -> address(it.value()))),
        new ClusterFormation.Listed(addresses(listed.replace("?", "")), !listed.contains("?")));
  }

  private static Set<String> addresses(String letters) {
    return nodes(letters).stream().map(it -> address(it.value())).collect(Collectors.toSet());
  }
}
