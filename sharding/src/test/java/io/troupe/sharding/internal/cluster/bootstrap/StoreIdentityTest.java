package io.troupe.sharding.internal.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.ring.KnownStore;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.Member;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.ring.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node a has founded a store at the time 20. Nodes are single letters. */
class StoreIdentityTest {
  private static final NodeId A = new NodeId("a");

  private final StoreIdentity identity = new StoreIdentity(true, null, null);

  private static List<NodeId> ids(String letters) {
    return letters.chars().mapToObj(letter -> new NodeId(Character.toString(letter))).toList();
  }

  private static List<Member> members(String letters) {
    return ids(letters).stream()
        .map(it -> Member.newBuilder().setNode(it.value()).build())
        .toList();
  }

  private static RingState store(long founded, String founders, String voters) {
    RingState.Builder state =
        RingState.newBuilder()
            .setFoundedMillis(founded)
            .setTable(Table.getDefaultInstance())
            .setFounding(Founding.newBuilder().addAllMembers(members(founders)));
    ids(voters).forEach(it -> state.addKeepers(it.value()));
    state.addAllMembers(members(voters));
    return state.build();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          # case, own members; the other store's time, founder and voters; who answers; the result
          grown to two,            a,   10, a, ab,    b,  true
          grown to three,          a,   10, a, abc,   b,  true
          grown to five,           a,   10, a, abcde, bc, true
          replaced meanwhile,      a,   10, a, bcd,   bc, true
          a clock that was behind, a,   30, a, abc,   b,  true
          both have grown,         ax,  10, a, abc,   b,  true
          one forgotten node,      abc, 10, a, abcde, dd, false
          a younger store,         abc, 30, a, ax,    x,  false
          the same store,          a,   20, a, abc,   b,  false
          a guest of a lost store, a,   10, a, a,     g,  false
          the same application,    abc, 10, a, abc,   bc, false
          somebody else's store,   a,   10, x, xyz,   xy, false
          """)
  void a_founder_stops_only_if_enough_voters_of_another_store_list_it(
      String name,
      String members,
      long founded,
      String founder,
      String voters,
      String answering,
      boolean stops) {
    KnownStore other = KnownStore.of(store(founded, founder, voters), A);

    assertThat(
            ids(answering).stream()
                .anyMatch(peer -> identity.isSecondStore(A, store(20, "a", members), peer, other)))
        .as(name)
        .isEqualTo(stops);
  }

  /** The old store has lost two of its three voters, and so a backup was restored. */
  @ParameterizedTest(name = "founders {0}, members {1}, old voters {2}")
  @CsvSource({"abc, abc, abd", "abc, abc, ade", "a, abc, abd"})
  void the_last_voter_of_a_lost_store_does_not_end_the_restored_one(
      String founders, String members, String oldVoters) {
    KnownStore lost = KnownStore.of(store(10, founders, oldVoters), A);

    assertThat(identity.isSecondStore(A, store(20, founders, members), new NodeId("d"), lost))
        .isFalse();
  }

  @Test
  void a_drained_founder_may_have_a_store_of_its_own() {
    assertThat(
            KnownStore.of(store(10, "a", "bcd").toBuilder().addDrained("a").build(), A)
                .listsFounder())
        .isFalse();
  }

  @Test
  void a_guest_is_asked_until_it_answers_and_again_after_it_was_away() {
    RingState own = store(20, "a", "ab");
    Set<NodeId> peers = Set.copyOf(ids("bg"));
    assertThat(identity.toAsk(A, own, peers, false)).isEqualTo(ids("g"));

    identity.isSecondStore(A, own, new NodeId("g"), KnownStore.of(own, A));
    assertThat(identity.toAsk(A, own, peers, false)).isEmpty();

    identity.toAsk(A, own, Set.of(), false);
    assertThat(identity.toAsk(A, own, peers, false)).isEqualTo(ids("g"));
  }

  @Test
  void an_answer_keeps_its_text_and_a_malformed_one_is_dropped() throws IOException {
    String golden = Files.readString(Path.of("src/test/resources/golden/known-store.txt")).strip();
    KnownStore answer = new KnownStore(1_800_000_000_000L, true, ids("abc"));

    assertThat(answer.toText()).isEqualTo(golden);
    assertThat(KnownStore.parse(golden + " more")).contains(answer);
    assertThat(List.of("", "1 true", "x true a", "1 true a,,b"))
        .allMatch(text -> KnownStore.parse(text).isEmpty());
  }
}
