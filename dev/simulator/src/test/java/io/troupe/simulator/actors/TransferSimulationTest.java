package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.TRANSFERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Transfers by asks with keys, sends and timers, under all faults. */
class TransferSimulationTest {

  /** One run takes seconds, so the others are left to the hunt. */
  private static final int SEED = 4;

  @Test
  void nothing_takes_effect_twice_or_never() {
    Coverage coverage = TRANSFERS.run(SEED).coverage();

    assertReached(
        coverage,
        List.of(
            TransferCase.AUTOMATIC_KEY_ANSWERED,
            TransferCase.REPEAT_GOT_FIRST_REPLY,
            TransferCase.TIMER_FIRED,
            TransferCase.TIMER_CANCELLED_ON_ITS_WAY,
            TransferCase.REPEATED_AFTER_RESTORE,
            TransferCase.RESTORED_WAITING_TIMER,
            TransferCase.RESTORED_INTO_OTHER_SHARDS,
            TransferCase.LEASE_HANDED_OVER,
            TransferCase.LEASE_NOT_ERASED,
            TransferCase.ROWS_EXPIRED));
  }

  /** A shard moves away, and the database fails before the deletion of its state is durable. */
  @Test
  @Tag("ci")
  void a_deleted_replica_does_not_come_back_with_a_database_that_is_opened_again() {
    assertReached(TRANSFERS.run(3206).coverage(), List.of(TransferCase.ROWS_EXPIRED));
  }

  /** Without any fault, an ask goes to the former leader first, and its handler then throws. */
  @Test
  @Tag("ci")
  void an_ask_whose_handler_throws_after_a_hand_over_takes_effect_at_most_once() {
    assertReached(TRANSFERS.run(366957142).coverage(), List.of(TransferCase.ROWS_EXPIRED));
  }

  private static void assertReached(Coverage coverage, List<TransferCase> cases) {
    assertThat(cases).filteredOn(each -> coverage.of(each.name()) == 0).as("never seen").isEmpty();
  }
}
