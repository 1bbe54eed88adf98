package io.troupe.actors.spi;

import java.time.Clock;
import org.apache.pekko.actor.setup.Setup;

/**
 * Gives the node in an ActorSystem a {@linkplain Surroundings#testClock test's clock}, and leaves
 * it the other surroundings of its machine. A {@link SurroundingsSetup} takes precedence.
 */
public final class TestClockSetup extends Setup {
  private final Clock clock;

  public TestClockSetup(Clock clock) {
    this.clock = clock;
  }

  public Clock clock() {
    return clock;
  }
}
