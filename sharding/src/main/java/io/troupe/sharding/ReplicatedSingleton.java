package io.troupe.sharding;

import static java.util.Objects.requireNonNull;

import io.troupe.sharding.internal.entity.daemon.StartedSingletons;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/**
 * Keeps one actor running in the cluster. It is used as Pekko's {@link ClusterSingleton}, from Java
 * and from Scala; only this line changes:
 *
 * <pre>{@code
 * ClusterSingleton singletons = ReplicatedSingleton.get(system);
 * }</pre>
 *
 * <p>A singleton is an entity of {@link ReplicatedSharding} that starts by itself and never
 * passivates. It runs on the node that leads its shard, never handles messages on two nodes at
 * once, and fails over without waiting for any node to be downed. A stream or a thread that it has
 * started may overlap with its successor: protect such work with a {@link ReplicatedLease}.
 *
 * <p>If another member has Pekko's singleton with the same name, this node ends, and does not start
 * the singleton.
 *
 * <p>Call {@code init} on every node that holds shards, and on others that send to it. Thread-safe.
 */
public final class ReplicatedSingleton extends ClusterSingleton {
  private final ActorSystem<?> system;

  private ReplicatedSingleton(ActorSystem<?> system) {
    this.system = system;
  }

  /** Returns the singletons of {@code system}. */
  public static ReplicatedSingleton get(ActorSystem<?> system) {
    requireNonNull(system, "system");
    return new ReplicatedSingleton(system);
  }

  /**
   * Starts a singleton, and returns a reference that forwards to it, wherever it runs. Another call
   * with the same name returns the same reference. Settings without effect are logged once.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if this node holds shards and lacks the
   *     role of the singleton's settings
   * @throws IllegalArgumentException if the name is blank or has a {@code |}
   */
  @Override
  public <M> ActorRef<M> init(SingletonActor<M> singleton) {
    requireNonNull(singleton, "singleton");
    return StartedSingletons.get(system).init(singleton);
  }
}
