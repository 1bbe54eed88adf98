package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Seed;
import io.troupe.simulator.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SimulatedStatesTest {

  @Test
  void a_single_change_becomes_durable_for_a_replica_that_keeps_asking() throws IOException {
    VirtualTime time = new VirtualTime();
    SimulatedStates states = new SimulatedStates(time, new Seed(1).stream("disk"));
    StateDatabase database = states.open();
    byte[] key = {0, 0, 0, 0, 'k'};
    database.write(new StateDatabase.Changes().put(key, new byte[1]));
    long mark = database.mark();

    for (int second = 0; second < 10 && !database.isDurable(mark); second++) {
      time.after(Duration.ofSeconds(1).toNanos(), () -> {});
      time.runNext(Long.MAX_VALUE);
    }
    states.crash(Loss.EVERYTHING);

    assertThat(states.open().get(key)).isPresent();
  }
}
