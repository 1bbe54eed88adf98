package io.troupe.sharding.internal.switching;

import io.troupe.sharding.ReplicatedSingleton;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/** The typed singletons of a node that has switched them. */
final class SwitchedSingletons extends ClusterSingleton {
  private final ActorSystem<?> system;

  SwitchedSingletons(ActorSystem<?> system) {
    this.system = system;
  }

  @Override
  public <M> ActorRef<M> init(SingletonActor<M> singleton) {
    return ReplicatedSingleton.get(system).init(singleton);
  }
}
