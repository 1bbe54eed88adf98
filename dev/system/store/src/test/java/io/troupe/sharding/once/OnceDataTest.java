package io.troupe.sharding.once;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Purse;
import io.troupe.rig.samples.Purse.Command;
import io.troupe.rig.samples.Purse.How;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.EventCopy.Copied;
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
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keys, sends and timers leave one cluster and go on in another. The old cluster has not started
 * the type of the vaults, so sends to them wait.
 */
@Tag("ci")
class OnceDataTest {
  private static final EntityTypeKey<Command> VAULT = EntityTypeKey.create(Command.class, "Vault");
  private static final Consumer<Progress> UNSEEN = progress -> {};
  private static final long FAR_AWAY = 9_000_000_000_000L;
  private static final Command PAY =
      Command.of(
          "pay",
          out -> out.send(VAULT, "v", Command.of("first")),
          out -> out.send(VAULT, "v", Command.of("second")),
          out -> out.send(VAULT, "v", Command.of("third")),
          out -> out.schedule("far", Duration.ofDays(1), Command.of("far")),
          out -> out.schedule("cancelled", Duration.ofDays(1), Command.of("cancelled")));

  private static Rig oldCluster;
  private static ActorSystem<?> old;
  private static URI backups;

  @TempDir private Path directory;
  private int clusters;

  /** The first send has its receipt, and is not deleted yet. */
  @BeforeAll
  static void start(@TempDir Path shared) {
    oldCluster = Rig.of(1, shared.resolve("old")).onStart(Purse::init).start();

    old = oldCluster.system("node-1");
    backups = shared.resolve("backups").toUri();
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

  private Rig.Builder newCluster(String settings) {
    return Rig.of(1, directory.resolve("new-" + ++clusters))
        .settings(NodeSettings.NO_NETWORK + "troupe.sharding.shards = 2\n" + settings)
        .onStart(node -> {
          Purse.init(node);
          ReplicatedSharding.get(node)
              .init(
                  Entity.of(VAULT, it -> new Purse(PersistenceId.of("Vault", it.getEntityId()))),
                  Purse.effects(VAULT));
        });
  }

  /** The sends without a receipt arrive once and in order, the timer waits, and the key counts. */
  private static void requireToGoOn(ActorSystem<?> node) {
    assertThat(ask(node, "pay", PAY)).containsExactly("pay");
    ask(node, "more", Command.of("more", out -> out.send(VAULT, "v", Command.of("fourth"))));
    untilAsserted(() ->
        assertThat(waiting(node, "Purse|anna"))
            .map(delivery -> delivery.getId().getTimer())
            .containsExactly("far"));
    assertThat(eventsOf(node, VAULT, "v")).containsExactly("second", "third", "fourth");
    assertThat(eventsOf(node, Purse.TYPE, "anna")).containsExactly("pay", "cancel", "more");
  }

  @Test
  void a_restore_into_fewer_shards_neither_loses_nor_repeats_a_send_and_delivers_only_at_its_end() {
    try (Rig cluster = newCluster("troupe.sharding.bootstrap = command").startUnready()) {
      ActorSystem<?> node = cluster.system("node-1");
      Purse.HANDLED.removeIf(command -> command.startsWith("v:"));
      List<String> handledEarly = new CopyOnWriteArrayList<>();

      done(ShardingAdmin.get(node).restore(backups, step -> handledEarly.addAll(Purse.HANDLED)));

      assertThat(handledEarly).noneMatch(command -> command.startsWith("v:"));
      untilAsserted(() -> assertThat(Purse.HANDLED).contains("v:third"));
      requireToGoOn(node);
    }
  }

  @Test
  @Tag("full")
  void a_cluster_at_level_7_refuses_the_seeds_of_level_8_and_exports_in_the_version_of_level_7()
      throws IOException {
    Path file = directory.resolve("new.jsonl");
    done(ShardingAdmin.get(old).export(file, UNSEEN));
    String atLevel7 = "troupe.compatibility.max-level = 7\n";

    try (Rig cluster =
        newCluster(atLevel7 + "troupe.sharding.bootstrap = command").startUnready()) {
      assertThat(get(ShardingAdmin.get(cluster.system("node-1")).restore(backups, UNSEEN)))
          .asString()
          .contains("needs compatibility level 8");
    }
    try (Rig cluster = newCluster(atLevel7).start()) {
      ActorSystem<?> node = cluster.system("node-1");
      assertThat(get(ShardingAdmin.get(node).importFrom(file, UNSEEN)))
          .asString()
          .contains("needs compatibility level 8");
      assertThat(ask(node, "pay", PAY)).containsExactly("pay");

      Path own = directory.resolve("own.jsonl");
      done(ShardingAdmin.get(node).export(own, UNSEEN));
      assertThat(Files.readString(own))
          .contains("\"version\":6")
          .containsPattern("seed\":\"\\w{32}01");
    }
  }

  @Test
  void an_import_neither_loses_nor_repeats_a_send_also_if_it_is_interrupted_and_repeated()
      throws IOException {
    Path file = directory.resolve("all.jsonl");
    Copied exported = done(ShardingAdmin.get(old).export(file, UNSEEN));
    assertThat(rowsOf(exported)).containsExactly(2L, 1L, 2L);
    assertThat(Files.readString(file)).startsWith("{\"format\":\"troupe-export\",\"version\":7}\n");

    try (Rig cluster = newCluster("").start()) {
      ActorSystem<?> node = cluster.system("node-1");
      CompletableFuture<Boolean> reached = new CompletableFuture<>();
      ShardingAdmin.get(node)
          .allowingCalls()
          .importFrom(
              file,
              progress -> {
                if (progress.step().startsWith("releasing") && reached.complete(true)) {
                  while (!Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                  }
                }
              });
      get(reached);
      assertThat(waiting(node, "Purse|anna")).hasSize(3).allMatch(it -> it.getHeld() > 0);
      cluster.stop("node-1");
      ActorSystem<?> restarted = cluster.start("node-1");

      // As if the entity had moved on, so that the store refuses its id.
      Path outdated = directory.resolve("outdated.jsonl");
      Files.writeString(
          outdated, Files.readString(file).replaceAll("(\"sequenceNr\":2,\"timestamp\":)", "$11"));
      Copied rest = done(ShardingAdmin.get(restarted).allowingCalls().importFrom(outdated, UNSEEN));
      assertThat(rest.refused()).containsOnlyKeys("Purse|anna");
      assertThat(rowsOf(rest)).containsExactly(2L, 1L, 0L);
      untilAsserted(() -> assertThat(waiting(restarted, "Purse|anna")).hasSize(1));
      Copied again = done(ShardingAdmin.get(restarted).allowingCalls().importFrom(file, UNSEEN));
      assertThat(rowsOf(again)).containsOnly(0L);
      assertThat(again.warnings())
          .singleElement()
          .asString()
          .startsWith("3 outbox messages and timers");
      requireToGoOn(restarted);
    }
  }

  @Test
  void rows_that_were_stored_without_seeds_cause_the_same_keys_after_an_import() {
    Path file = directory.resolve("all.jsonl");
    List<?> seeds;
    try (Rig cluster = withoutVaults("source").start()) {
      ActorSystem<?> node = cluster.system();
      store(
          node,
          "Purse|anna",
          RowCommands.rows()
              .addSends(RowCommands.send("Vault|v", "first"))
              .addSends(RowCommands.send("Vault|v", "second"))
              .addSends(RowCommands.send("Vault|w", "third"))
              .addTimers(RowCommands.timer("far", FAR_AWAY))
              .addTimers(RowCommands.timer("further", FAR_AWAY + 1)));
      ask(node, "open", Command.of("open"));
      assertThat(waiting(node, "Purse|anna")).hasSize(5).allMatch(it -> it.getSeed().isEmpty());
      seeds = waiting(node, "Purse|anna").stream().map(Seeds::of).toList();
      done(ShardingAdmin.get(node).export(file, UNSEEN));
    }

    try (Rig cluster = withoutVaults("destination").start()) {
      done(ShardingAdmin.get(cluster.system()).allowingCalls().importFrom(file, UNSEEN));

      assertThat(waiting(cluster.system(), "Purse|anna").stream().map(Seeds::of))
          .hasSize(5)
          .isEqualTo(seeds);
    }
  }

  private Rig.Builder withoutVaults(String name) {
    return Rig.of(1, directory.resolve(name))
        .settings(NodeSettings.NO_NETWORK + "troupe.sharding.shards = 2")
        .onStart(Purse::init);
  }

  /** The timers take several pages, and their names have the opposite order. */
  @Test
  void overdue_timers_fire_in_the_order_of_their_times_after_an_import() throws IOException {
    Path file = directory.resolve("timers.jsonl");
    List<String> texts = IntStream.range(0, 40).mapToObj(i -> "ring " + i).toList();
    try (Rig cluster = newCluster("").start()) {
      ActorSystem<?> node = cluster.system("node-1");
      for (int i = 0; i < texts.size(); i++) {
        String name = "timer " + (99 - i);
        Instant due = Instant.ofEpochMilli(9_000_000_000_000L + i);
        byte[] padding = new byte[20_000];
        Command ring = Command.of(texts.get(i), out -> assertThat(padding).isNotEmpty());
        ask(node, "set " + i, Command.of("set", out -> out.scheduleAt(name, due, ring)));
      }
      done(ShardingAdmin.get(node).export(file, UNSEEN));
    }
    Files.writeString(file, Files.readString(file).replace("\"due\":9", "\"due\":1"));

    try (Rig cluster = newCluster("").start()) {
      ActorSystem<?> node = cluster.system("node-1");
      assertThat(done(ShardingAdmin.get(node).allowingCalls().importFrom(file, UNSEEN)).timers())
          .isEqualTo(40);

      untilAsserted(() -> assertThat(waiting(node, "Purse|anna")).isEmpty());
      assertThat(eventsOf(node, Purse.TYPE, "anna")).containsSequence(texts);
    }
  }

  private static List<Long> rowsOf(Copied copied) {
    return List.of(copied.sends(), copied.timers(), copied.keys());
  }

  @Test
  void an_export_of_a_type_leaves_out_sends_to_other_types_and_names_their_sender() {
    Copied exported =
        done(ShardingAdmin.get(old).export(directory.resolve("purses.jsonl"), "Purse", UNSEEN));

    assertThat(rowsOf(exported)).containsExactly(0L, 1L, 2L);
    assertThat(exported.refused()).containsOnlyKeys("Purse|anna");
  }

  @Test
  void an_import_refuses_to_go_on_with_an_entity_whose_sends_or_timers_may_be_outdated()
      throws IOException {
    Path file = directory.resolve("all.jsonl");
    done(ShardingAdmin.get(old).export(file, UNSEEN));
    List<String> lines = Files.readAllLines(file);
    String last =
        lines.stream().filter(it -> it.contains("\"sequenceNr\":2")).findAny().orElseThrow();
    String later =
        Files.readString(file)
            .replace("\"highest\":2", "\"highest\":3")
            .replace("\"events\":2", "\"events\":3")
            .replace(last, last + "\n" + last.replace("\"sequenceNr\":2", "\"sequenceNr\":3"));
    String withoutRows =
        later
            .replaceAll("(?m)^.\"kind\":\"(send|timer)\".*\n", "")
            .replace(",\"sends\":2,\"timers\":1", "");

    for (String content : List.of(later, withoutRows)) {
      Files.writeString(file, content);
      Copied copied = done(ShardingAdmin.get(old).allowingCalls().importFrom(file, UNSEEN));
      assertThat(copied.events()).isZero();
      assertThat(copied.refused().get("Purse|anna")).endsWith("may have ended");
    }
    assertThat(waiting(old, "Purse|anna")).hasSize(4);
  }

  @Test
  void a_copy_is_refused_while_sends_or_timers_wait_unless_it_may_leave_them_behind() {
    Optional<String> journal = Optional.of("pekko.persistence.journal.inmem");
    ShardingAdmin admin = ShardingAdmin.get(old);
    assertThat(get(admin.copyTo(journal, Optional.empty(), Optional.empty(), UNSEEN)))
        .isInstanceOf(AdminResult.Refused.class)
        .asString()
        .contains("2 outbox messages and 1 timer", "--leave-sends-and-timers");

    Copied copied = done(admin.copyTo(journal, Optional.empty(), Optional.empty(), true, UNSEEN));

    assertThat(copied.events()).isEqualTo(2);
    assertThat(copied.warnings())
        .asString()
        .contains("2 outbox messages and 1 timer", "2 idempotency keys");
  }
}
