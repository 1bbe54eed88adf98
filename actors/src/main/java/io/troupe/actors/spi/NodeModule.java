package io.troupe.actors.spi;

import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A library of Troupe's that takes part in the start of every ActorSystem that has it on its class
 * path. Its {@code reference.conf} names the class in {@code troupe.modules}. The class needs a
 * public constructor without parameters.
 */
public interface NodeModule {
  /** Called once, before the node runs. {@link ReplicaHost#get} must not be called here. */
  void attach(ActorSystem<?> system, ReplicaHost host);
}
