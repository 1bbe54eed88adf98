package io.troupe.sharding.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.shard.machine.records.ChangeIndex;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class InterimIncrementsTest {
  @Test
  void increments_slow_down_so_that_the_shards_know_a_full_backup_of_a_month() {
    Duration shortest = Duration.ofSeconds(1);
    int triesOfEachCut = 16;
    long generations = 0;
    for (Duration passed = Duration.ZERO; passed.toDays() < 30; generations += triesOfEachCut) {
      passed = passed.plus(InterimIncrements.intervalAfter(generations, shortest));
    }

    assertThat(generations).isLessThan(ChangeIndex.MAX_BASES);
    assertThat(InterimIncrements.intervalAfter(5_000, shortest)).isEqualTo(shortest);
  }
}
