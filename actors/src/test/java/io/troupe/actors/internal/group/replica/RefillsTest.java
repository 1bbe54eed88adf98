package io.troupe.actors.internal.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.GroupId;
import org.junit.jupiter.api.Test;

/** Few replicas of a node get their state at the same time, and nobody is forgotten. */
class RefillsTest {
  private static final GroupId A = new GroupId("a");
  private static final GroupId B = new GroupId("b");
  private static final GroupId C = new GroupId("c");

  private final Refills refills = new Refills();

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
    refills.goOn(B, Refills.PATIENCE_NANOS - 1);

    assertThat(refills.begin(C, Refills.PATIENCE_NANOS)).isTrue();
    assertThat(refills.begin(A, Refills.PATIENCE_NANOS)).isFalse();
  }

  @Test
  void one_that_reads_a_snapshot_keeps_its_place_however_long_that_takes() {
    refills.begin(A, 0);
    refills.begin(B, 0);
    refills.restore(A);

    assertThat(refills.begin(B, 100 * Refills.PATIENCE_NANOS)).isTrue();
    assertThat(refills.begin(C, 100 * Refills.PATIENCE_NANOS)).isFalse();
  }
}
