package bank;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ReplicatedSharding;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;

/** Starts a node, stores an event and ends. The image archives the classes that this loads. */
public final class Training {
  private Training() {}

  public static void main(String[] args) {
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "bank", ConfigFactory.load("training"));
    try {
      Cluster cluster = Cluster.get(system);
      cluster.manager().tell(Join.create(cluster.selfMember().address()));
      ReplicatedSharding sharding = ReplicatedSharding.get(system);
      sharding.init(Entity.of(BankAccount.TYPE, BankAccount::create));
      sharding
          .entityRefFor(BankAccount.TYPE, "anna")
          .<Long>askWithStatus(replyTo -> new BankAccount.Change(1, replyTo), Duration.ofMinutes(2))
          .toCompletableFuture()
          .join();
    } finally {
      system.terminate();
    }
  }
}
