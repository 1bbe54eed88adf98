package io.troupe.s3.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.s3.internal.FaultyProxy.Fault;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.ShardingAdmin;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.junit.jupiter.api.AfterEach;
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

      ActorSystem<Void> restored = start("new", "shards = 5, await-restore = on" + keyFile);
      assertThat(done(ShardingAdmin.get(restored).restore(TARGET, progress -> {})))
          .isEqualTo(increment);
      assertThat(await(states(restored).getObject("Cart|small")).value()).contains("second");
      assertThat(await(states(restored).getObject("Cart|large")).value().map(large::equals))
          .contains(true);
    }
  }
}
