package io.troupe.actors.internal.group.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Few replicas of a node get their state at the same time, and nobody is forgotten. */
class CatchUpPermitsTest {
  private final CatchUpPermits permits = new CatchUpPermits(() -> 0);
  private final CatchUpPermits.Permit a = permits.newPermit(true);
  private final CatchUpPermits.Permit b = permits.newPermit(true);
  private final CatchUpPermits.Permit c = permits.newPermit(true);

  @Test
  void the_third_waits_until_one_has_its_state() {
    assertThat(a.tryAcquire(0)).isTrue();
    assertThat(b.tryAcquire(0)).isTrue();
    assertThat(c.tryAcquire(0)).isFalse();
    assertThat(a.tryAcquire(0)).isTrue();

    b.release();

    assertThat(c.tryAcquire(0)).isTrue();
  }

  @Test
  void one_whose_leader_is_gone_makes_room() {
    a.tryAcquire(0);
    b.tryAcquire(0);
    b.onChunk(CatchUpPermits.TIMEOUT_NANOS - 1);

    assertThat(c.tryAcquire(CatchUpPermits.TIMEOUT_NANOS)).isTrue();
    assertThat(a.tryAcquire(CatchUpPermits.TIMEOUT_NANOS)).isFalse();
  }

  @Test
  void one_that_reads_a_snapshot_keeps_its_place_however_long_that_takes() {
    a.tryAcquire(0);
    b.tryAcquire(0);
    a.onRestoring();

    assertThat(b.tryAcquire(100 * CatchUpPermits.TIMEOUT_NANOS)).isTrue();
    assertThat(c.tryAcquire(100 * CatchUpPermits.TIMEOUT_NANOS)).isFalse();
  }

  @Test
  void one_that_applies_entries_makes_room_unless_it_still_reads_a_snapshot() {
    a.tryAcquire(0);
    b.tryAcquire(0);
    a.onRestoring();

    a.onApply();
    assertThat(c.tryAcquire(0)).isFalse();
    b.onApply();
    assertThat(c.tryAcquire(0)).isTrue();
  }

  @Test
  void a_refused_replica_is_told_once_when_a_permit_is_free() {
    AtomicInteger told = new AtomicInteger();
    c.whenFree(told::incrementAndGet);
    assertThat(List.of(a.tryAcquire(0), b.tryAcquire(0), c.tryAcquire(0)))
        .containsExactly(true, true, false);

    a.release();
    b.release();

    assertThat(told).hasValue(1);
  }
}
