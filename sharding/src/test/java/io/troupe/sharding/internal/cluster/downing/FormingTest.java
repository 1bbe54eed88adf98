package io.troupe.sharding.internal.cluster.downing;

import static io.troupe.sharding.internal.cluster.downing.Stores.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.downing.Forming.Standing;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The node a, of a store on a, b and c. A contact point that does not tell its address is "?". */
class FormingTest {
  private static final int WAIT = 60;
  private static final int SOON = 6;

  private final Forming forming = new Forming(WAIT);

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
    Forming.Nodes known = known(voters, listed, heard);

    assertThat(formsWithin(SOON, known, outside, role)).as(name).isEqualTo(forms.equals("soon"));
    assertThat(formsWithin(WAIT - SOON, known, outside, role)).isEqualTo(forms.equals("soon"));
    assertThat(formsWithin(WAIT, known, outside, role)).isEqualTo(!forms.equals("never"));
  }

  @Test
  void a_new_leader_waits_for_the_whole_time() {
    Forming.Nodes known = known("abc", "bc", "b");
    assertThat(formsWithin(2 * WAIT, known, "b", "none")).isFalse();

    assertThat(formsWithin(WAIT, known, "b", "leader")).isFalse();
    assertThat(formsWithin(SOON, known, "b", "leader")).isTrue();
  }

  @Test
  void answers_from_before_a_node_was_the_first_do_not_count() {
    Forming.Nodes known = known("abc", "bc", "bc");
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
    Forming.Nodes known = known("abc", "bc", "b");
    assertThat(formsWithin(WAIT, known, "b", "both")).isFalse();

    forming.onAnswer("member", WAIT, Standing.MEMBER);

    assertThat(forming.members()).containsExactly("member");
    assertThat(formsWithin(WAIT, known, "b", "both")).isFalse();
    assertThat(formsWithin(WAIT, known, "b", "both")).isTrue();
  }

  /**
   * The first node a starts twice at the same address, or its link to c heals, at any moment of the
   * wait of the leader b. A node needs a round to become a member.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_first_node_and_the_leader_never_both_form_a_cluster(boolean restarts) {
    for (int start = WAIT - 2 * SOON; start < WAIT + 2 * SOON; start++) {
      Map<String, Forming> nodes =
          new TreeMap<>(Map.of("a", new Forming(WAIT), "b", new Forming(WAIT)));
      Map<String, Integer> formed = new TreeMap<>();
      for (int now = 0; now < 2 * WAIT; now++) {
        if (restarts && now == start) {
          nodes.put("a", new Forming(WAIT));
        }
        for (String name : nodes.keySet()) {
          if (!formed.containsKey(name)) {
            boolean isFirst = name.equals("a");
            String other = isFirst ? "b" : "a";
            Forming own = nodes.get(name);
            long round = own.nextRound();
            if (own.decide(knownTo(name, "abc", other + "c", other + "c"), isFirst, !isFirst)) {
              formed.put(name, now);
            }
            boolean isMember = formed.getOrDefault(other, now) < now;
            Standing before =
                nodes.get(other).isCandidate() ? Standing.CANDIDATE : Standing.OUTSIDE;
            own.onAnswer(
                Stores.address(new NodeId(other)), round, isMember ? Standing.MEMBER : before);
            if (!isFirst || now >= start) {
              own.onAnswer(Stores.address(new NodeId("c")), round, Standing.OUTSIDE);
            }
          }
        }
      }
      assertThat(formed).as("from round %d", start).hasSize(1);
    }
  }

  private boolean formsWithin(int rounds, Forming.Nodes known, String outside, String role) {
    for (int i = 0; i < rounds; i++) {
      long round = forming.nextRound();
      if (forming.decide(known, role.matches("first|both"), role.matches("leader|both"))) {
        return true;
      }
      addresses(outside).forEach(address -> forming.onAnswer(address, round, Standing.OUTSIDE));
    }
    return false;
  }

  private static Forming.Nodes known(String voters, String listed, String heard) {
    return knownTo("a", voters, listed, heard);
  }

  private static Forming.Nodes knownTo(String self, String voters, String listed, String heard) {
    StoreView view = Stores.view(new NodeId(self), Stores.THREE, nodes(heard));
    return new Forming.Nodes(
        view.self(),
        view.nodes(),
        nodes(voters),
        view.peers(),
        new Forming.Listed(addresses(listed.replace("?", "")), !listed.contains("?")));
  }

  private static Set<String> addresses(String letters) {
    return nodes(letters).stream().map(Stores::address).collect(Collectors.toSet());
  }
}
