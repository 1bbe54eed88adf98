package bank;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ReplicatedSharding;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap;

/** One node in a pod of Kubernetes, until SIGTERM. It finds the others by Cluster Bootstrap. */
public final class Pod {
  private Pod() {}

  public static void main(String[] args) {
    start();
  }

  static ActorSystem<Void> start() {
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "bank", ConfigFactory.load("kubernetes"));
    ReplicatedSharding.get(system).init(Entity.of(BankAccount.TYPE, BankAccount::create));
    ClusterBootstrap.get(system).start();
    return system;
  }
}
