package io.troupe.simulator.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.InvariantViolation;
import org.junit.jupiter.api.Test;

/** The second opinion on what clients are told can be an unfavourable one. */
class ClientHistoryTest {
  private static final int KEY = 1;
  private static final long FIRST = 1;
  private static final long SECOND = 2;
  private static final long READ = 3;

  private final ClientHistory history = new ClientHistory();

  @Test
  void a_read_that_sees_less_than_was_acknowledged_is_a_violation_of_l1() {
    history.asked(FIRST, new Registers.Write(KEY, FIRST));
    history.answered(FIRST, 0);
    history.asked(READ, new Registers.Read(KEY));
    history.answered(READ, 0);

    assertThatThrownBy(() -> history.check(new Coverage()))
        .isInstanceOf(InvariantViolation.class)
        .hasMessageContaining("L1");
  }

  @Test
  void a_proposal_that_is_in_the_log_twice_is_a_violation_of_l1() {
    history.asked(FIRST, new Registers.Write(KEY, FIRST));
    history.answered(FIRST, 0);
    history.asked(SECOND, new Registers.Write(KEY, SECOND));
    history.answered(SECOND, FIRST);
    history.asked(READ, new Registers.Read(KEY));
    history.answered(READ, FIRST);

    assertThatThrownBy(() -> history.check(new Coverage())).isInstanceOf(InvariantViolation.class);
  }

  @Test
  void a_proposal_refused_that_was_seen_is_a_violation_of_l1() {
    history.asked(FIRST, new Registers.Write(KEY, FIRST));
    history.refused(FIRST);
    history.asked(READ, new Registers.Read(KEY));
    history.answered(READ, FIRST);

    assertThatThrownBy(() -> history.check(new Coverage())).isInstanceOf(InvariantViolation.class);
  }

  @Test
  void a_proposal_without_an_answer_may_have_happened_or_not() {
    history.asked(FIRST, new Registers.Write(KEY, FIRST));
    history.asked(SECOND, new Registers.Write(KEY, SECOND));
    history.answered(SECOND, 0);
    history.asked(READ, new Registers.Read(KEY));
    history.answered(READ, FIRST);

    Coverage coverage = new Coverage();
    history.check(coverage);
    assertThat(coverage.of("OPERATION_CHECKED")).isEqualTo(3);
    assertThat(coverage.of("HISTORY_DECIDED")).isEqualTo(1);
  }
}
