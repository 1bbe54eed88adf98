package io.troupe.actors.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.internal.wire.SharedRound;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerRoundsTest {
  private final PeerRounds rounds = new PeerRounds();
  private final List<Long> answered = new ArrayList<>();

  private void ask(long round) {
    rounds.ask(round, support -> answered.add(round));
  }

  @Test
  void an_answer_serves_only_those_who_asked_before_its_question_left() {
    ask(1);
    ask(2);
    assertThat(rounds.take(() -> 9)).isEqualTo(new SharedRound(2, 0, 0));
    ask(3);

    rounds.receive(new SharedRound(0, 3, 7));
    assertThat(answered).isEmpty();
    rounds.receive(new SharedRound(0, 2, 7));
    assertThat(rounds.take(() -> 9).asked()).isEqualTo(3);
    rounds.receive(new SharedRound(0, 2, 7));

    assertThat(answered).containsExactly(1L, 2L);
    assertThat(rounds.repeated().asked()).isEqualTo(3);
  }

  @Test
  void questions_that_come_together_get_one_answer() {
    rounds.receive(new SharedRound(5, 0, 0));
    rounds.receive(new SharedRound(4, 0, 0));

    assertThat(rounds.take(() -> 9)).isEqualTo(new SharedRound(0, 5, 9));
    assertThat(rounds.hasSomethingToSend()).isFalse();
  }
}
