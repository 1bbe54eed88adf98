package bank;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ReplicatedSharding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;

/** Three nodes in one JVM, for trying out: one configuration, and each its own port. */
public final class Main {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private Main() {}

  public static void main(String[] args) {
    long started = System.nanoTime();
    run(
        ConfigFactory.load(),
        List.of(25520, 25521, 25522),
        line -> System.out.printf("%4.1f s  %s%n", (System.nanoTime() - started) / 1e9, line));
  }

  static void run(Config config, List<Integer> ports, Consumer<String> out) {
    List<ActorSystem<Void>> nodes = ports.stream().map(port -> start(config, port)).toList();

    out.accept("put 100.00 into account anna: " + change(nodes.get(0), 100_00));
    out.accept("took 30.00 at another node: " + change(nodes.get(1), -30_00));

    nodes.get(0).terminate();
    nodes.get(0).getWhenTerminated().toCompletableFuture().join();
    out.accept("stopped the first node; the balance is " + balance(nodes.get(2)));

    nodes.forEach(ActorSystem::terminate);
    nodes.forEach(node -> node.getWhenTerminated().toCompletableFuture().join());
  }

  private static ActorSystem<Void> start(Config config, int port) {
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "bank",
            ConfigFactory.parseMap(Map.of("pekko.remote.artery.canonical.port", port))
                .withFallback(config));
    ClusterSharding sharding = ReplicatedSharding.get(system); // was ClusterSharding.get(system)
    sharding.init(Entity.of(BankAccount.TYPE, BankAccount::create));
    return system;
  }

  private static EntityRef<BankAccount.Command> anna(ActorSystem<?> node) {
    return ReplicatedSharding.get(node).entityRefFor(BankAccount.TYPE, "anna");
  }

  private static long change(ActorSystem<?> node, long cents) {
    return anna(node)
        .<Long>askWithStatus(replyTo -> new BankAccount.Change(cents, replyTo), PATIENCE)
        .toCompletableFuture()
        .join();
  }

  private static long balance(ActorSystem<?> node) {
    return anna(node)
        .<Long>askWithStatus(BankAccount.GetBalance::new, PATIENCE)
        .toCompletableFuture()
        .join();
  }
}
