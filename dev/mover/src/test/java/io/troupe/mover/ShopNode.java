package io.troupe.mover;

import static io.troupe.mover.LedgerNode.await;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.fail;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Migration;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;

/** The {@link Shop} as a cluster of one node in this JVM, which can also run {@link Ledgers}. */
record ShopNode(ActorTestKit kit) implements AutoCloseable {
  static final String KEY = "troupe.sharding.switch.replaces = jdbc\n";

  /** Starts the old cluster, without its projection. */
  static ShopNode onDatabase(String url) {
    return onDatabase(url, "");
  }

  static ShopNode onDatabase(String url, String more) {
    ShopNode node = start(Shop.settings(url) + more);
    Shop.createTables(node.system());
    Shop.startCarts(node.system());
    return node;
  }

  /** Starts a node with the README's lines, and neither carts nor a projection. */
  static ShopNode switched(String url, Path data, String more) {
    return start(
        Shop.settings(url)
            + """
            include required(classpath("troupe-switch.conf"))
            troupe { node-id = only, data-dir = "%s" }
            troupe.sharding { founding-nodes = [only], shards = 3, replicas = 1 }
            """
                .formatted(data)
            + more);
  }

  /** Starts a node with the key, and with its carts. */
  static ShopNode onTroupe(String url, Path data) {
    return onTroupe(url, data, "");
  }

  static ShopNode onTroupe(String url, Path data, String more) {
    ShopNode node = switched(url, data, KEY + more);
    Shop.startCarts(node.system());
    return node;
  }

  /** Starts a node, which joins itself unless the settings have seed nodes. */
  static ShopNode start(String settings) {
    String ledgers =
        Ledgers.SERIALIZERS
            + "jdbc-journal "
            + Ledgers.ADAPTERS.strip()
            + "\n"
            + "pekko.actor.serialization-bindings { \"io.troupe.mover.Ledgers$Booked\" ="
            + " jackson-json }\n";
    ActorTestKit kit =
        ActorTestKit.create(
            "shop", ConfigFactory.load(ConfigFactory.parseString(ledgers + settings)));
    Cluster cluster = Cluster.get(kit.system());
    if (!settings.contains("seed-nodes")) {
      cluster.manager().tell(Join.create(cluster.selfMember().address()));
    }
    return new ShopNode(kit);
  }

  ActorSystem<Void> system() {
    return kit.system();
  }

  ShardingAdmin admin() {
    return ShardingAdmin.get(system());
  }

  LedgerNode ledgers() {
    return new LedgerNode(kit, JdbcReadJournal.Identifier());
  }

  long pay(String cart, long cents) {
    return await(Shop.ask(system(), cart, cents, LedgerNode.TIMEOUT));
  }

  void payEuros(String cart, long euros) {
    await(
        ClusterSharding.get(system())
            .entityRefFor(Shop.CART, cart)
            .<Long>ask(replyTo -> new Shop.Pay(euros, true, replyTo), LedgerNode.TIMEOUT));
  }

  long cents(String cart) {
    return pay(cart, 0);
  }

  Migration migration() {
    return await(admin().migration());
  }

  Migration start() {
    return done(admin().startMigration(progress -> {}));
  }

  /** Starts the migration, and cuts over without a verification. */
  ShopNode moveIn() {
    start();
    done(cutOver(Migration.Option.UNVERIFIED));
    return this;
  }

  /** Returns when a round that has begun after this call has ended. */
  Migration afterRound() {
    Instant from = Instant.now().plusMillis(100);
    Waiting.until(
        "a round", () -> Instant.now().minus(migration().lag().orElseThrow()), from::isBefore);
    return migration();
  }

  Migration verify() {
    return done(admin().verifyMigration(progress -> {}));
  }

  CompletionStage<AdminResult<Migration>> cutOver(Migration.Option... options) {
    return admin().cutOver(Set.of(options), progress -> {});
  }

  CompletionStage<AdminResult<Migration>> rollBack(Migration.Option... options) {
    return admin().rollBack(Set.of(options), progress -> {});
  }

  List<String> findings() {
    return admin().health().map(Health::findings).orElse(List.of()).stream()
        .map(Finding::code)
        .toList();
  }

  void awaitFinding(String code) {
    Waiting.until("the finding " + code, this::findings, codes -> codes.contains(code));
  }

  static <T> T done(CompletionStage<AdminResult<T>> step) {
    AdminResult<T> result = await(step);
    return result instanceof AdminResult.Done<T> done ? done.value() : fail(result.toString());
  }

  static <T> String refusal(CompletionStage<AdminResult<T>> step) {
    return assertInstanceOf(AdminResult.Refused.class, await(step)).message();
  }

  @Override
  public void close() {
    ledgers().close();
  }
}
