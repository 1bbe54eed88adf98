package shop;

import com.typesafe.config.Config;
import io.troupe.actors.Troupe;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.pattern.Patterns;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One node of the shop, as its configuration describes it. All nodes do the same. */
public final class Node {
  static final Logger LOG = LoggerFactory.getLogger(Node.class);

  private static final Duration OPENING_TIMEOUT = Duration.ofSeconds(30);
  private static final int OPENING_ATTEMPTS = 20;
  private static final Duration PAUSE = Duration.ofMillis(200);

  private Node() {}

  /** Exits if the node fails to start, or is downed, so that its supervisor starts it again. */
  public static void main(String[] args) {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "shop");
    try (Http api = start(system)) {
      LOG.info("the API is at {}api/items", api.uri());
      system.getWhenTerminated().toCompletableFuture().join();
    } catch (IOException | RuntimeException e) {
      LOG.error("the node has failed", e);
    }
    System.exit(1);
  }

  /** Starts the calls and the entities. Serves the API once the store has answered. */
  static Http start(ActorSystem<?> system) throws IOException {
    Config settings = system.settings().config().getConfig("shop");
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    Calls.serve(sharding, settings);
    sharding.init(items(), Item.effects());
    sharding.init(carts(system.settings().config(), Troupe.get(system).clock()), Cart.effects());

    awaitReadiness(system);
    Product.ALL.stream()
        .map(product -> open(system, product).toCompletableFuture())
        .toList()
        .forEach(opened -> opened.join());
    return new Http(settings.getInt("http-port"), new Api(system));
  }

  static Entity<Item.Command, ?> items() {
    return Entity.of(Item.TYPE, it -> new Item(it.getEntityId()));
  }

  static Entity<Cart.Command, ?> carts(Config config, Clock clock) {
    Duration reservationTime = config.getDuration("shop.reservation-time");
    return Entity.of(Cart.TYPE, it -> new Cart(it.getEntityId(), reservationTime, clock));
  }

  /** An earlier ask would time out while the other nodes start, and count as a failure. */
  private static void awaitReadiness(ActorSystem<?> system) {
    while (!ShardingAdmin.get(system).readiness().isYes()) {
      if (system.getWhenTerminated().toCompletableFuture().isDone()) {
        throw new IllegalStateException("the node has stopped before it was ready");
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private static CompletionStage<Item.Stock> open(ActorSystem<?> system, Product product) {
    return Patterns.retry(
        () ->
            ReplicatedSharding.get(system)
                .entityRefFor(Item.TYPE, product.sku())
                .<Item.Stock>ask(
                    replyTo -> new Item.Open(product.firstStock(), replyTo), OPENING_TIMEOUT),
        OPENING_ATTEMPTS,
        PAUSE,
        system);
  }
}
