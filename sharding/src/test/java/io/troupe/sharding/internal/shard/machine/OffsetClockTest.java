package io.troupe.sharding.internal.shard.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class OffsetClockTest {
  private static final long NOW = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli() * 1000;
  private static final long SECOND = 1_000_000;

  private long timeOfDay = NOW;
  private final OffsetClock clock = new OffsetClock(() -> timeOfDay);

  @Test
  void it_follows_a_shard_until_the_time_of_day_has_caught_up() {
    clock.follow(NOW + 10 * SECOND);
    clock.follow(NOW + SECOND);

    assertThat(forEventAt(NOW)).isGreaterThan(NOW + 10 * SECOND).isLessThan(forEventAt(NOW + 1000));
    assertThat(forEventAt(NOW + 12 * SECOND)).isZero();
  }

  @Test
  void states_follow_it_as_events_do_and_other_commands_do_not() {
    clock.follow(NOW + SECOND);
    ChangeState change = ChangeState.newBuilder().setTimestamp(NOW / 1000).build();

    assertThat(clock.timeFor(Command.newBuilder().setChangeState(change).build()))
        .isEqualTo(forEventAt(NOW));
    assertThat(clock.timeFor(Command.getDefaultInstance())).isZero();
  }

  @Test
  void a_wrong_clock_does_not_spread() {
    clock.follow(NOW + 60 * SECOND);

    assertThat(forEventAt(NOW)).isZero();
  }

  @Test
  void it_forgets_the_wrong_time_when_the_time_of_day_is_set_back() {
    timeOfDay = NOW + 3600 * SECOND;
    clock.follow(timeOfDay + SECOND);
    timeOfDay = NOW;

    assertThat(forEventAt(NOW)).isZero();

    clock.follow(NOW + 10 * SECOND);

    assertThat(forEventAt(NOW)).isEqualTo(NOW + 10 * SECOND + 1);
  }

  private long forEventAt(long time) {
    return clock.timeFor(
        Command.newBuilder().setAppend(Append.newBuilder().setClock(time)).build());
  }
}
