package io.troupe.bench.entity;

import io.troupe.bench.driver.Nodes;
import io.troupe.sharding.ReplicatedSingleton;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.SingletonActor;

/** A process that may run a {@link Tally} as a singleton, until it is killed. */
final class SingletonNode {
  private SingletonNode() {}

  public static void main(String[] arguments) {
    Nodes.Place place = Nodes.Place.of(arguments);
    init(ShardingContestant.TROUPE.start(place.spec(), place.node()), place.node());
  }

  static ActorRef<Tally.Count> init(ActorSystem<?> system, int node) {
    return ReplicatedSingleton.get(system)
        .init(SingletonActor.of(new Tally("singleton", node), "tally"));
  }
}
