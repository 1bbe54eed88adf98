package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ReleaseRehearsal;
import io.troupe.sharding.ReleaseRehearsal.Finding;
import io.troupe.sharding.ReleaseRehearsal.Kind;
import io.troupe.sharding.ShardingAdmin;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearses this build against a backup. {@code -Dbackups=URI} names those of a running shop. */
class ReleaseTest {
  @TempDir private static Path sample;

  private static ReleaseRehearsal rehearsal(URI backups) {
    Config config = ConfigFactory.load();
    return ReleaseRehearsal.of(backups, config)
        .withEntity(Node.items(), Item.effects())
        .withEntity(Node.carts(config, Clock.systemUTC()), Cart.effects());
  }

  @Test
  void this_release_reads_all_that_is_stored() throws IOException {
    URI backups = URI.create(System.getProperty("backups", sample.toUri().toString()));
    ReleaseRehearsal.Result result = rehearsal(backups).run(System.out::println);
    assertTrue(result.passes(), result::toString);
  }

  @Test
  void a_release_without_an_event_and_the_command_of_a_timer_is_caught() throws IOException {
    List<String> gone = List.of("shop.Cart$LineSet", "shop.Cart$Expire");
    ClassLoader release =
        new ClassLoader(Cart.class.getClassLoader()) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (gone.contains(name)) {
              throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
          }
        };

    ReleaseRehearsal.Result result =
        rehearsal(sample.toUri())
            .withSetup(ActorSystemSetup.create(BootstrapSetup.create().withClassloader(release)))
            .run(step -> {});

    System.out.println(result);
    assertEquals(
        List.of(Kind.RECOVERY, Kind.TIMER), result.findings().stream().map(Finding::kind).toList());
    assertTrue(gone.stream().allMatch(result.toString()::contains));
  }

  /** Backs up a shop with one cart that waits for its payment. */
  @BeforeAll
  static void takeSample() throws IOException {
    Config config =
        ConfigFactory.parseString(
            """
            pekko.actor.provider = local
            pekko.management.http.port = 0
            troupe.sharding.shards = 3
            shop { http-port = 0, reservation-time = 1h }
            """);
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "shop", config.withFallback(ConfigFactory.load()));
    try (Http api = Node.start(system)) {
      Client shop = new Client(api.uri());
      String cart = shop.newCart("anna");
      shop.post(cart + "/items", Map.of("sku", "hat", "quantity", 1)).ok();
      shop.post(cart + "/checkout", Map.of()).ok();
      assertInstanceOf(
          AdminResult.Done.class,
          ShardingAdmin.get(system)
              .backup(sample.toUri(), true, step -> {})
              .toCompletableFuture()
              .join());
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }
}
