package io.troupe.protocols.raft;

import static io.troupe.protocols.raft.ReplicaFixture.A;
import static io.troupe.protocols.raft.ReplicaFixture.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderPreferenceTest {
  private Optional<NodeId> preferred = Optional.of(B);
  private final LeaderPreference preference = new LeaderPreference(A, () -> preferred, 10, 100, 0);

  @Test
  void a_new_leader_waits_before_its_first_offer_and_between_two() {
    preference.leaderIs(Optional.of(A), 500);

    assertThat(preference.takeOffer(509)).isEmpty();
    assertThat(preference.takeOffer(510)).contains(B);
    assertThat(preference.dueNanos()).isEqualTo(610);
  }

  @Test
  void only_a_leader_in_the_place_of_another_makes_offers() {
    preference.leaderIs(Optional.of(B), 0);
    assertThat(preference.takeOffer(1_000)).isEmpty();

    preference.leaderIs(Optional.of(A), 0);
    preferred = Optional.of(A);
    assertThat(preference.dueNanos()).isEqualTo(Long.MAX_VALUE);
    preferred = Optional.empty();
    assertThat(preference.takeOffer(1_000)).isEmpty();
    preferred = Optional.of(B);
    assertThat(preference.takeOffer(1_000)).contains(B);
  }
}
