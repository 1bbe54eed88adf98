package io.troupe.actors.internal.common;

import io.troupe.actors.spi.Surroundings;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;

/** This machine, without links to others. */
public final class SystemClock implements Surroundings {
  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public long currentTimeMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public RandomGenerator newRandom() {
    return RandomGenerator.getDefault();
  }

  @Override
  public Address address() {
    return new Address("pekko", "roles");
  }

  @Override
  public Consumer<Object> actorAt(String address, String path) {
    throw new IllegalArgumentException(address);
  }

  @Override
  public ActorRef<Object> gatewayAt(String address, int uid) {
    throw new IllegalArgumentException(address);
  }
}
