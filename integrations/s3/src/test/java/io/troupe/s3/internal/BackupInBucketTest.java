package io.troupe.s3.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.s3.internal.FaultyProxy.Fault;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.Progress;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups as an application takes them: by a URI, and with settings in system properties. */
@Isolated
@EnabledIfSystemProperty(
    named = "weed",
    matches = ".+",
    disabledReason = "needs SeaweedFS and -Pseaweedfs: see docs/internals/testing.md")
class BackupInBucketTest {
  private static final URI TARGET = URI.create("s3://" + SeaweedServer.BUCKET + "/shop");

  private final List<ActorSystem<Void>> systems = new ArrayList<>();

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    SeaweedServer.settings(0).keySet().forEach(System::clearProperty);
    systems.forEach(ActorSystem::terminate);
    systems.forEach(system -> await(system.getWhenTerminated()));
  }

  private ActorSystem<Void> start(String node, String sharding) {
    systems.add(
        ActorSystem.create(
            Behaviors.empty(),
            "shop",
            ConfigFactory.parseString(
                "pekko.actor.provider = local\ntroupe { node-id = %s, data-dir = \"%s\", sharding { %s } }"
                    .formatted(node, directory.resolve(node), sharding))));
    return systems.get(systems.size() - 1);
  }

  @SuppressWarnings("unchecked") // a store takes any object
  private static DurableStateUpdateStore<Object> states(ActorSystem<?> system) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(DurableStateUpdateStore.class, "troupe.sharding.durable-state");
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(2, TimeUnit.MINUTES).join();
  }

  private static Backup done(CompletionStage<AdminResult<Backup>> stage) {
    assertThat(await(stage)).isInstanceOf(AdminResult.Done.class);
    return ((AdminResult.Done<Backup>) await(stage)).value();
  }

  @Test
  void uploads_run_side_by_side_and_both_jobs_outlast_seconds_of_errors(@TempDir Path ofServer)
      throws IOException {
    try (SeaweedServer server = new SeaweedServer(ofServer);
        FaultyProxy proxy = new FaultyProxy(server.port())) {
      SeaweedServer.settings(proxy.port()).forEach(System::setProperty);
      ActorSystem<Void> old = start("old", "shards = 3, backup.max-rate = 0");
      for (int id = 0; id < 40; id++) {
        await(states(old).upsertObject("Cart|" + id, 1, "x".repeat(1_000_000), ""));
      }
      proxy.delayUploads(Duration.ofSeconds(1));

      CompletionStage<AdminResult<Backup>> backup =
          ShardingAdmin.get(old).backup(TARGET, true, progress -> {});
      Waiting.until("uploads are under way", () -> proxy.count("PUT") > 5);
      proxy.goAway(Duration.ofSeconds(4));
      Backup full = done(backup);
      assertThat(proxy.mostUploadsAtOnce()).isBetween(2, 4);

      ActorSystem<Void> restored = start("new", "bootstrap = command");
      AtomicBoolean hasFailed = new AtomicBoolean();
      Consumer<Progress> failWhileLoading =
          progress -> {
            if (progress.step().startsWith("loading") && !hasFailed.getAndSet(true)) {
              proxy.goAway(Duration.ofSeconds(4));
            }
          };
      assertThat(done(ShardingAdmin.get(restored).restore(TARGET, failWhileLoading)))
          .isEqualTo(full);
      assertThat(hasFailed).isTrue();
      assertThat(await(states(restored).getObject("Cart|39")).value()).isPresent();
    }
  }

  @Test
  void wrong_credentials_and_a_missing_bucket_fail_a_backup_at_once(@TempDir Path ofServer)
      throws IOException {
    try (SeaweedServer server = new SeaweedServer(ofServer);
        FaultyProxy proxy = new FaultyProxy(server.port())) {
      SeaweedServer.settings(proxy.port()).forEach(System::setProperty);
      ShardingAdmin admin = ShardingAdmin.get(start("old", "shards = 3"));

      assertThat(await(admin.backup(URI.create("s3://missing/shop"), true, progress -> {})))
          .asString()
          .contains("create the bucket");
      System.setProperty("troupe.s3.secret-access-key", "wrong");
      assertThat(await(admin.backup(TARGET, true, progress -> {})))
          .asString()
          .contains("403", "secret-access-key");
      assertThat(proxy.count("GET")).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_backup_and_its_increment_are_listed_verified_and_restored_although_answers_get_lost(
      boolean isEncrypted, @TempDir Path ofServer) throws IOException {
    Path keys = directory.resolve("keys.json");
    Backups.createKeyFile(keys);
    String keyFile = isEncrypted ? ", backup.key-file = \"" + keys + "\"" : "";
    try (SeaweedServer server = new SeaweedServer(ofServer);
        FaultyProxy proxy = new FaultyProxy(server.port())) {
      SeaweedServer.settings(proxy.port()).forEach(System::setProperty);
      ActorSystem<Void> old = start("old", "shards = 3" + keyFile);
      String large = "x".repeat(9 << 20);
      await(states(old).upsertObject("Cart|large", 1, large, ""));
      await(states(old).upsertObject("Cart|small", 1, "first", ""));
      proxy.spoil("PUT", Fault.LOSE_ANSWER);
      Backup full = done(ShardingAdmin.get(old).backup(TARGET, true, progress -> {}));
      await(states(old).upsertObject("Cart|small", 2, "second", ""));
      Backups.rotateKey(keys);
      proxy.spoil("PUT", Fault.CUT_REQUEST, Fault.NONE, Fault.LOSE_ANSWER);
      Backup increment = done(ShardingAdmin.get(old).backup(TARGET, false, progress -> {}));

      List<String> unreadable = new ArrayList<>();
      assertThat(
              isEncrypted
                  ? Backups.list(TARGET, keys, unreadable::add)
                  : Backups.list(TARGET, unreadable::add))
          .containsExactly(full, increment);
      assertThat(unreadable).isEmpty();
      proxy.spoil("GET", Fault.NONE, Fault.CUT_ANSWER, Fault.NONE, Fault.CUT_ANSWER);
      if (isEncrypted) {
        assertThat(Backups.verify(TARGET, keys, progress -> {})).isEmpty();
        assertThat(Backups.verify(TARGET, progress -> {}))
            .singleElement()
            .asString()
            .contains("encrypted");
      } else {
        assertThat(Backups.verify(TARGET, progress -> {})).isEmpty();
      }

      ActorSystem<Void> restored = start("new", "shards = 5, bootstrap = command" + keyFile);
      assertThat(done(ShardingAdmin.get(restored).restore(TARGET, progress -> {})))
          .extracting(Backup::id, Backup::time, Backup::records, Backup::bytes)
          .containsExactly(
              increment.id(),
              increment.time(),
              full.records() + increment.records(),
              full.bytes() + increment.bytes());
      assertThat(await(states(restored).getObject("Cart|small")).value()).contains("second");
      assertThat(await(states(restored).getObject("Cart|large")).value().map(large::equals))
          .contains(true);
    }
  }
}
