package io.troupe.sharding.internal.cluster.ring;

import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingQuery;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.util.stream.Stream;

/** Shows the ring group's state machine to the tests of other packages. */
public final class RingStates {
  private RingStates() {}

  /** Returns the state of a new group after these commands. */
  public static RingState after(RingCommand... commands) {
    RingMachine machine = new RingMachine(changed -> {});
    Stream.of(commands).forEach(command -> machine.apply(command, 1));
    return machine.query(RingQuery.getDefaultInstance());
  }
}
