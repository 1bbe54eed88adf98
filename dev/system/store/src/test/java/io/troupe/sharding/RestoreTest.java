package io.troupe.sharding;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilPresent;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.ring.KeySpace;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Account.Deposit;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.backup.format.BackupWriter;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.Opening;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.Commands;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.ByteString;

/** A backup is restored into nodes on which the application runs already. */
@Tag("ci")
class RestoreTest {
  private static final String REMEMBER = "pekko.cluster.sharding.remember-entities = on\n";
  private static final String AWAIT =
      "troupe.sharding { bootstrap = command, entities.max-held-time = 10m }\n";
  private static final List<String> NAMES = List.of("anna", "ben", "carl", "dora", "emil");

  private final Path directory;
  private final URI target;

  RestoreTest(@TempDir Path directory) {
    this.directory = directory;
    this.target = directory.resolve("backups").toUri();
  }

  private static ShardingAdmin admin(Rig cluster, String node) {
    return ShardingAdmin.get(cluster.system(node));
  }

  private static ReplicatedReadJournal queries(Rig cluster, String node) {
    return PersistenceQuery.get(cluster.system(node))
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
  }

  private static Source<Long, ?> offsetsAfter(Rig cluster, long offset) {
    return queries(cluster, "node-1")
        .eventsBySlices("Account", 0, 1023, Offset.sequence(offset))
        .map(event -> ((Sequence) event.offset()).value());
  }

  private static void awaitProblem(Rig cluster, String node, String words) {
    untilPresent(
        "health says: " + words,
        () ->
            admin(cluster, node)
                .health()
                .filter(health -> health.problems().stream().anyMatch(it -> it.contains(words))));
  }

  @Test
  void the_application_waits_for_its_restore_and_goes_on_with_fewer_shards_beside_the_old_cluster()
      throws IOException {
    try (Rig old =
            Rig.of(1, directory.resolve("old"))
                .settings(REMEMBER + "troupe.sharding.shards = 5")
                .start();
        Rig fresh = Rig.of(1, directory.resolve("new")).settings(REMEMBER + AWAIT).startUnready()) {
      Accounts.init(old.system("node-1"));
      NAMES.forEach(name -> Accounts.deposit(old.system("node-1"), name, 5));
      Backup full = done(admin(old, "node-1").backup(target, true, progress -> {}));
      Accounts.deposit(old.system("node-1"), "anna", 2);
      Backup increment = done(admin(old, "node-1").backup(target, false, progress -> {}));
      Accounts.deposit(old.system("node-1"), "anna", 100);
      List<Long> offsets =
          get(offsetsAfter(old, 0).take(7).runWith(Sink.seq(), old.system("node-1")));
      assertThat(get(admin(old, "node-1").restore(target, progress -> {})))
          .isInstanceOf(AdminResult.Refused.class)
          .asString()
          .contains("not empty");

      List<String> started = new CopyOnWriteArrayList<>();
      ReplicatedSharding.get(fresh.system("node-1"))
          .init(
              Entity.of(
                  Account.TYPE,
                  context -> {
                    started.add(context.getEntityId());
                    return Account.create(context);
                  }));
      ReplicatedDaemonProcess.get(fresh.system("node-1"))
          .init(
              String.class,
              "projection",
              1,
              number -> {
                started.add("worker");
                return Behaviors.ignore();
              });
      CompletionStage<Long> early =
          Accounts.ref(fresh.system("node-1"), "anna")
              .ask(to -> new Deposit(1, to), Duration.ofMinutes(10));
      CompletionStage<List<Long>> resumed =
          offsetsAfter(fresh, offsets.get(2)).take(4).runWith(Sink.seq(), fresh.system("node-1"));
      beginForRestore(fresh);
      awaitProblem(fresh, "node-1", "serves nothing until a backup is restored");
      assertThat(get(admin(fresh, "node-1").status())).isNotNull();
      assertThat(admin(fresh, "node-1").readiness().isYes()).isFalse();
      assertThat(admin(fresh, "node-1").liveness().isYes()).isTrue();
      assertThat(get(admin(fresh, "node-1").backup(target, false, progress -> {})))
          .isInstanceOf(AdminResult.Refused.class)
          .asString()
          .contains("waits for a restore");

      List<String> startedDuringRestore = new CopyOnWriteArrayList<>();
      assertThat(
              done(
                  admin(fresh, "node-1")
                      .restore(target, progress -> startedDuringRestore.addAll(started))))
          .extracting(Backup::id, Backup::time, Backup::records, Backup::bytes)
          .containsExactly(
              increment.id(),
              increment.time(),
              full.records() + increment.records(),
              full.bytes() + increment.bytes());

      assertThat(startedDuringRestore).isEmpty();
      assertThat(get(early)).isEqualTo(8);
      assertThat(get(resumed)).startsWith(offsets.get(3), offsets.get(4), offsets.get(5));
      assertThat(get(resumed).get(3)).isGreaterThan(offsets.get(6));
      until(
          "remembered entities and workers start",
          () -> started,
          all -> all.containsAll(NAMES) && all.contains("worker"));
      assertThat(Accounts.balance(old.system("node-1"), "anna")).isEqualTo(107);

      Backup ofNew = done(admin(fresh, "node-1").backup(target, false, progress -> {}));
      assertThat(ofNew.isFull()).isTrue();
      assertThat(ofNew.store()).isNotEqualTo(increment.store());
      assertThat(Backups.verify(target, progress -> {})).isEmpty();
    }
  }

  @Test
  void the_largest_snapshot_that_a_cluster_takes_is_restored_with_the_same_settings() {
    int maxBytes = 200 << 10;
    String limit = "troupe.sharding.max-object-bytes = " + maxBytes + "\n";
    Command largest =
        IntStream.iterate(maxBytes, bytes -> bytes - 1)
            .mapToObj(bytes -> Commands.saveSnapshot("large", 1, 1, "x".repeat(bytes)))
            .filter(command -> command.getSerializedSize() <= maxBytes)
            .findFirst()
            .orElseThrow();
    try (Rig old = Rig.of(1, directory.resolve("old")).settings(limit).start();
        Rig fresh = Rig.of(1, directory.resolve("new")).settings(limit + AWAIT).startUnready()) {
      Shard shard = get(StoreNode.get(old.system("node-1")).shards().open()).of("large");
      assertThat(get(shard.write(largest)).hasDone()).isTrue();
      Backup backup = done(admin(old, "node-1").backup(target, true, progress -> {}));

      assertThat(done(admin(fresh, "node-1").restore(target, progress -> {}))).isEqualTo(backup);
    }
  }

  @Test
  void a_cluster_that_does_not_wait_for_it_is_refused_although_it_is_empty() throws IOException {
    writeBackup(1);
    try (Rig cluster = Rig.of(1, directory.resolve("new")).start()) {
      assertThat(get(admin(cluster, "node-1").restore(target, progress -> {})))
          .isInstanceOf(AdminResult.Refused.class)
          .asString()
          .contains("troupe.sharding.bootstrap = command");
    }
  }

  @Test
  void another_node_goes_on_when_the_caller_dies_and_nobody_is_served_a_part() throws Exception {
    int entities = 36_000;
    writeBackup(entities);
    try (Rig cluster = Rig.of(3, directory.resolve("new")).settings(AWAIT).startUnready()) {
      cluster.nodes().forEach(node -> admin(cluster, node));
      CountDownLatch halfWay = new CountDownLatch(1);
      CompletionStage<AdminResult<Backup>> first =
          admin(cluster, "node-2")
              .restore(
                  target,
                  progress -> {
                    if (progress.step().startsWith("loading") && progress.done() > entities / 2) {
                      halfWay.countDown();
                      while (!Thread.currentThread().isInterrupted()) {
                        LockSupport.park();
                      }
                    }
                  });
      assertThat(halfWay.await(2, TimeUnit.MINUTES)).isTrue();
      assertThat(get(admin(cluster, "node-2").restore(target, progress -> {})))
          .asString()
          .contains("a restore is running");
      String careless = "careless";
      cluster.startUnready(careless, NodeSettings.GUEST + "troupe.sharding.bootstrap = automatic");
      CompletionStage<Long> seenByCareless = countIds(cluster, careless);
      get(StoreNode.get(cluster.system(careless)).shards().placed());
      cluster.stop("node-2");
      assertThat(get(first)).isInstanceOf(AdminResult.Unknown.class);
      awaitProblem(cluster, "node-3", "if that was interrupted");
      Shard any = get(StoreNode.get(cluster.system("node-3")).shards().placed()).all().get(0);
      assertThat(get(any.loadStatus()).getIsBesideLog()).isTrue();

      List<String> steps = new CopyOnWriteArrayList<>();
      done(admin(cluster, "node-3").restore(target, progress -> steps.add(progress.step())));

      assertThat(steps.toString()).contains("receive snapshots from the others: node-2");
      assertThat(get(seenByCareless)).isEqualTo(entities);
      cluster.startUnready("node-2");
      assertThat(get(countIds(cluster, "node-2"))).isEqualTo(entities);
    }
  }

  @Test
  void shards_that_the_caller_left_closed_are_opened_by_the_waiting_nodes() {
    try (Rig cluster = Rig.of(1, directory.resolve("new")).settings(AWAIT).startUnready()) {
      List<Shard> shards = beginForRestore(cluster);
      get(shards.get(0).loadStatus());
      shards.forEach(shard -> get(shard.load(Load.newBuilder().setBegin("1-1.0").build())));
      get(
          shards
              .get(0)
              .load(
                  Load.newBuilder().setOpen(Opening.newBuilder().setPassedOffset(1_000)).build()));

      assertThat(get(countIds(cluster, "node-1"))).isZero();
      assertThat(shards).allMatch(shard -> get(shard.passedOffset()) >= 1_000);
    }
  }

  /** Prints the time. {@code -Drestore.entities=1000000} sets the size. */
  @Test
  @Tag("soak")
  void many_entities_are_restored_into_three_nodes() throws IOException {
    int entities = Integer.getInteger("restore.entities", 50_000);
    writeBackup(entities);
    try (Rig cluster =
        Rig.of(3, directory.resolve("new"))
            .settings(AWAIT + "troupe.sharding.shards = 31")
            .startUnready()) {
      cluster.nodes().forEach(node -> admin(cluster, node));
      beginForRestore(cluster).forEach(shard -> get(shard.loadStatus()));
      long began = System.nanoTime();
      Duration cpuBefore = cpu();
      done(admin(cluster, "node-1").restore(target, progress -> {}));
      System.out.printf(
          "%d entities of 1 KB were restored in %.1f s, with %d us of CPU for each%n",
          entities,
          (System.nanoTime() - began) / 1e9,
          cpu().minus(cpuBefore).dividedBy(entities).toNanos() / 1_000);

      assertThat(countIds(cluster, "node-2").toCompletableFuture().join()).isEqualTo(entities);
    }
  }

  private static List<Shard> beginForRestore(Rig cluster) {
    StoreNode store = StoreNode.get(cluster.system("node-1"));
    until("the node waits for a command", store.bootstrap()::isIdle);
    done(store.bootstrap().begin(/* isForRestore= */ true));
    return get(store.shards().placed()).all();
  }

  private static Duration cpu() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private static CompletionStage<Long> countIds(Rig cluster, String node) {
    return queries(cluster, node)
        .currentPersistenceIds()
        .runFold(0L, (count, id) -> count + 1, cluster.system(node));
  }

  /** Writes a backup of 31 shards, one after the other, with one event of 1 KB for each entity. */
  private void writeBackup(int entities) throws IOException {
    Random random = new Random(1);
    KeySpace keys = KeySpace.of(31);
    BackupWriter writer = BackupWriter.full(Targets.open(target), 1, random);
    byte[] payload = new byte[1_000];
    for (int shard = 0; shard < keys.shards(); shard++) {
      for (int number = 0; number < entities; number++) {
        String id = "Account|" + number;
        if (keys.shardOf(id.getBytes(UTF_8)) == shard) {
          random.nextBytes(payload);
          Event.Builder event =
              Event.newBuilder()
                  .setSequenceNr(1)
                  .setEvent(Serialized.newBuilder().setPayload(ByteString.copyFrom(payload)));
          EventRecord.Builder record =
              EventRecord.newBuilder().setEvent(event).setOffset(3_100L * (number + 1) + shard);
          writer.add(
              BackupRecord.newBuilder()
                  .setHistory(
                      History.newBuilder().setPersistenceId(id).setHighest(1).addEvents(record))
                  .build());
        }
      }
    }
    writer.complete(
        Moment.newBuilder()
            .setMillis(1_800_000_000_000L)
            .setShards(31)
            .setPassedOffset(3_100L * (entities + 1))
            .build());
  }
}
