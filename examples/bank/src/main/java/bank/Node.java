package bank;

import io.troupe.sharding.ReplicatedSharding;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

/**
 * One node, as its configuration describes it, until SIGTERM. The bank has no API; for trying out,
 * each argument such as {@code anna=100} changes an account by so many cents.
 */
public final class Node {
  private static final Duration ASK_TIMEOUT = Duration.ofMinutes(1);

  private Node() {}

  public static void main(String[] args) {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "bank");
    ClusterSharding sharding = ReplicatedSharding.get(system);
    sharding.init(Entity.of(BankAccount.TYPE, BankAccount::create));
    for (String change : args) {
      String account = change.substring(0, change.lastIndexOf('='));
      long cents = Long.parseLong(change.substring(account.length() + 1));
      long balance =
          sharding
              .entityRefFor(BankAccount.TYPE, account)
              .<Long>askWithStatus(replyTo -> new BankAccount.Change(cents, replyTo), ASK_TIMEOUT)
              .toCompletableFuture()
              .join();
      System.out.println("the balance of " + account + " is " + balance);
    }
  }
}
