package io.troupe.actors.internal.group.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.GroupId;
import org.junit.jupiter.api.Test;

/** Few replicas of a node get their state at the same time, and nobody is forgotten. */
class CatchUpPermitsTest {
  private static final GroupId A = new GroupId("a");
  private static final GroupId B = new GroupId("b");
  private static final GroupId C = new GroupId("c");

  private final CatchUpPermits refills = new CatchUpPermits();

  @Test
  void the_third_waits_until_one_has_its_state() {
    assertThat(refills.begin(A, 0)).isTrue();
    assertThat(refills.begin(B, 0)).isTrue();
    assertThat(refills.begin(C, 0)).isFalse();
    assertThat(refills.begin(A, 0)).isTrue();

    refills.end(B);

    assertThat(refills.begin(C, 0)).isTrue();
  }

  @Test
  void one_whose_leader_is_gone_makes_room() {
    refills.begin(A, 0);
    refills.begin(B, 0);
    refills.goOn(B, CatchUpPermits.PATIENCE_NANOS - 1);

    assertThat(refills.begin(C, CatchUpPermits.PATIENCE_NANOS)).isTrue();
    assertThat(refills.begin(A, CatchUpPermits.PATIENCE_NANOS)).isFalse();
  }

  @Test
  void one_that_reads_a_snapshot_keeps_its_place_however_long_that_takes() {
    refills.begin(A, 0);
    refills.begin(B, 0);
    refills.restore(A);

    assertThat(refills.begin(B, 100 * CatchUpPermits.PATIENCE_NANOS)).isTrue();
    assertThat(refills.begin(C, 100 * CatchUpPermits.PATIENCE_NANOS)).isFalse();
  }
}
