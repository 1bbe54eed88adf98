package io.troupe.sharding.once;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Progress;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.ReadDeliveries;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.RowCommands;
import io.troupe.sharding.once.Purse.Command;
import io.troupe.sharding.once.Purse.How;
import io.troupe.testkit.cluster.TestCluster;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keys, sends and timers leave one cluster and go on in another. The old cluster has not started
 * the type of the vaults, so sends to them wait.
 */
class OnceDataTest {
  private static final EntityTypeKey<Command> VAULT = EntityTypeKey.create(Command.class, "Vault");
  private static final Consumer<Progress> UNSEEN = progress -> {};
  private static final Command PAY =
      Command.of(
          "pay",
          out -> out.send(VAULT, "v", Command.of("first")),
          out -> out.send(VAULT, "v", Command.of("second")),
          out -> out.send(VAULT, "v", Command.of("third")),
          out -> out.schedule("far", Duration.ofDays(1), Command.of("far")),
          out -> out.schedule("cancelled", Duration.ofDays(1), Command.of("cancelled")));

  private static TestCluster oldCluster;
  private static ActorSystem<?> old;
  private static URI backups;

  @TempDir private Path directory;

  /** The first send has its receipt, and is not deleted yet. */
  @BeforeAll
  static void start(@TempDir Path shared) {
    oldCluster =
        TestCluster.in(shared.resolve("old"))
            .size(1)
            .settings(OnceTest.SETTINGS)
            .onStart(Purse::init)
            .start();
    old = oldCluster.system("node-1");
    backups = shared.resolve("backups").toUri();
    get(shardOf(old, "Purse|anna").awaitRows());
    assertThat(ask(old, "pay", PAY)).containsExactly("pay");
    done(ShardingAdmin.get(old).backup(backups, true, UNSEEN));

    ask(old, "cancel", Command.of("cancel", out -> out.cancel("cancelled")));
    DeliveryId first = waiting(old, "Purse|anna").get(0).getId();
    store(old, "Vault|v", RowCommands.keyed(RowCommands.keyOf(first), RowCommands.TIME));
    done(ShardingAdmin.get(old).backup(backups, false, UNSEEN));
  }

  @AfterAll
  static void stop() {
    oldCluster.close();
  }

  private static <T> T done(CompletionStage<AdminResult<T>> job) {
    assertThat(get(job)).isInstanceOf(AdminResult.Done.class);
    return ((AdminResult.Done<T>) get(job)).value();
  }

  private static Shard shardOf(ActorSystem<?> node, String id) {
    return get(StoreNode.get(node).shards().placed()).of(id);
  }

  private static void store(ActorSystem<?> node, String id, Rows.Builder rows) {
    assertThat(get(shardOf(node, id).write(RowCommands.writeRows(id, rows))).hasDone()).isTrue();
  }

  private static List<Delivery> waiting(ActorSystem<?> node, String id) {
    Query.Builder query =
        Query.newBuilder().setDeliveries(ReadDeliveries.newBuilder().setPersistenceId(id));
    return get(shardOf(node, id).readRows(query)).getDeliveries().getDeliveriesList();
  }

  private static List<String> ask(ActorSystem<?> node, String key, Command command) {
    return get(
        OnceTest.ask(ReplicatedSharding.get(node).entityRefOnce(Purse.TYPE, "anna", key), command));
  }

  private static List<String> eventsOf(
      ActorSystem<?> node, EntityTypeKey<Command> type, String id) {
    Command read = Command.of("read").with(How.REPLY_ONLY);
    return get(OnceTest.ask(ReplicatedSharding.get(node).entityRefFor(type, id), read));
  }

  private TestCluster newCluster(String settings) {
    return TestCluster.in(directory.resolve("new"))
        .size(1)
        .settings(OnceTest.SETTINGS + "troupe.sharding.shards = 2\n" + settings)
        .onStart(
            node -> {
              Purse.init(node);
              ReplicatedSharding.get(node)
                  .init(
                      Entity.of(
                          VAULT, it -> new Purse(PersistenceId.of("Vault", it.getEntityId()))),
                      Purse.effects(VAULT));
            })
        .start();
  }

  /** The sends without a receipt arrive once and in order, the timer waits, and the key counts. */
  private static void requireToGoOn(ActorSystem<?> node) {
    assertThat(ask(node, "pay", PAY)).containsExactly("pay");
    ask(node, "more", Command.of("more", out -> out.send(VAULT, "v", Command.of("fourth"))));
    untilAsserted(
        () ->
            assertThat(waiting(node, "Purse|anna"))
                .map(delivery -> delivery.getId().getTimer())
                .containsExactly("far"));
    assertThat(eventsOf(node, VAULT, "v")).containsExactly("second", "third", "fourth");
    assertThat(eventsOf(node, Purse.TYPE, "anna")).containsExactly("pay", "cancel", "more");
  }

  @Test
  void a_restore_into_fewer_shards_neither_loses_nor_repeats_a_send_and_delivers_only_at_its_end() {
    try (TestCluster cluster = newCluster("troupe.sharding.await-restore = on")) {
      ActorSystem<?> node = cluster.system("node-1");
      Purse.HANDLED.removeIf(command -> command.startsWith("v:"));
      List<String> handledEarly = new CopyOnWriteArrayList<>();

      done(ShardingAdmin.get(node).restore(backups, step -> handledEarly.addAll(Purse.HANDLED)));

      assertThat(handledEarly).noneMatch(command -> command.startsWith("v:"));
      untilAsserted(() -> assertThat(Purse.HANDLED).contains("v:third"));
      requireToGoOn(node);
    }
  }
}
