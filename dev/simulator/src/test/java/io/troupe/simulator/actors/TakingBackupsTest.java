package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.Progress;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.data.backup.BackupModule;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.simulator.Loss;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import troupe.shaded.protobuf.ByteString;

/** Backups of real actors in virtual time, with one fault at a time. */
class TakingBackupsTest {
  private static final String SLOW = "troupe.sharding.backup.max-rate = 64 KiB\n";

  @TempDir private Path directory;
  private StoreWorld world;
  private long changes;

  @Test
  void one_backup_runs_at_a_time_and_one_whose_node_dies_does_not_count() {
    run(
        3,
        SLOW,
        () -> {
          IntStream.range(0, 6).forEach(id -> put(0, "id" + id, 50_000));
          CompletableFuture<AdminResult<Backup>> first = begin(0, progress -> {});
          world.pass(Duration.ofSeconds(1));

          assertThat(List.of(await(begin(0, progress -> {})), await(begin(1, progress -> {}))))
              .allMatch(it -> it instanceof AdminResult.Refused)
              .allMatch(it -> it.toString().contains("a backup is running on node n1"));

          world.all().get(0).crash(Loss.NOTHING);
          assertThat(await(first)).isInstanceOf(AdminResult.Unknown.class);
          assertThat(listed()).isEmpty();

          world.pass(Duration.ofSeconds(5));
          assertThat(done(begin(1, progress -> {})).records()).isEqualTo(6);
          Backup idle = done(begin(2, progress -> {}));
          assertThat(List.of(idle.number(), (int) idle.bytes())).containsExactly(1, 0);

          world.await("a frozen state does not expire", () -> openCuts(1) + openCuts(2) == 0);
        });
  }

  @Test
  void a_hold_that_nobody_releases_costs_a_writer_little_more_than_its_limit() {
    run(
        3,
        "",
        () -> {
          CutStep.Builder hold =
              CutStep.newBuilder().setKind(CutStep.Kind.HOLD).setCut(1).setWaitMillis(50);
          await(shards(0).of("id").write(Command.newBuilder().setCutStep(hold).build()));
          long beganNanos = world.time().nowNanos();

          put(1, "id", 1);

          assertThat(Duration.ofNanos(world.time().nowNanos() - beganNanos))
              .isBetween(Duration.ofMillis(50), Duration.ofMillis(100));
        });
  }

  @Test
  void the_schedule_goes_on_without_its_node_and_its_failure_is_a_problem_on_all_nodes()
      throws IOException {
    Path target = directory.resolve("target");
    Files.writeString(target, "a file in the place of the directory");
    run(
        3,
        """
        troupe.sharding.backup {
          target = "%s", interval = 2s, full-interval = 12s, keep = 1s, overdue-after = 5s
        }
        """
            .formatted(target()),
        () -> {
          put(0, "id", 1);
          world.await("no problem shows", () -> problems(0).size() + problems(1).size() == 4);
          assertThat(problems(1).get(0)).contains("has failed", target.toString());
          assertThat(await(begin(2, progress -> {})).toString()).contains(target.toString());

          assertThat(target.toFile().delete()).isTrue();
          world.await("the problem stays", () -> problems(0).isEmpty() && problems(1).isEmpty());
          Backup first = listed().get(0);

          int leader = world.leader().orElseThrow();
          int other = (leader + 1) % 3;
          world.all().get(leader).crash(Loss.NOTHING);
          world.pass(Duration.ofSeconds(30));

          assertThat(
                  BackupModule.backupsOf(world.life(other).system()).ageOfLastGood().orElseThrow())
              .isLessThan(Duration.ofSeconds(4));
          assertThat(listed()).doesNotContain(first).anyMatch(Backup::isFull).hasSizeBetween(1, 12);
          assertThat(problems(other)).isEmpty();
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {".manifest", ".piece"})
  void the_schedule_begins_a_new_chain_when_its_chain_loses_an_object_and_says_so(String ending) {
    run(
        3,
        "troupe.sharding.backup { target = \"%s\", interval = 1s, full-interval = 20s }"
            .formatted(target()),
        () -> {
          for (int second = 0; second < 5; second++) {
            put(0, "id", 1);
            world.pass(Duration.ofSeconds(1));
          }
          String chain = listed().get(0).id().replace("-1.0", "-1");
          File[] lost =
              Path.of(target())
                  .resolve(chain)
                  .toFile()
                  .listFiles((in, name) -> name.startsWith("000000001") && name.endsWith(ending));
          assertThat(lost).hasSize(1).allMatch(File::delete);
          int left = listed().size();

          world.pass(Duration.ofSeconds(3));

          assertThat(listed().get(left).id()).endsWith("-2.0");
          int leader = world.leader().orElseThrow();
          assertThat(problems(leader)).singleElement().asString().contains(lost[0].getName());
          world.pass(Duration.ofSeconds(20));
          assertThat(problems(leader)).isEmpty();
        });
  }

  @Test
  @Tag("soak")
  void old_chains_are_deleted_also_when_the_target_takes_no_more() {
    run(
        3,
        """
        troupe.sharding.backup { target = "%s", interval = 2s, full-interval = 12s, keep = 5s }
        """
            .formatted(target()),
        () -> {
          put(0, "id", 1);
          for (int second = 0; second < 20 && !hasChain(2); second++) {
            world.pass(Duration.ofSeconds(1));
          }
          world.pass(Duration.ofSeconds(6));
          assertThat(hasChain(1)).isTrue();

          block(listed().get(0).id().replace("-1.0", "-3"));
          world.pass(Duration.ofSeconds(4));

          assertThat(List.of(hasChain(1), hasChain(2))).containsExactly(false, true);
        });
  }

  private boolean hasChain(int chain) {
    return listed().stream().anyMatch(backup -> backup.id().contains("-" + chain + "."));
  }

  /** Puts a file where the directory of a chain belongs. */
  private void block(String chain) {
    try {
      Files.createFile(Path.of(target()).resolve(chain));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  @Tag("soak")
  void the_schedule_begins_no_chain_for_an_empty_store() {
    run(
        3,
        "troupe.sharding.backup { target = \"%s\", interval = 1s }".formatted(target()),
        () -> {
          assertThat(BackupModule.backupsOf(world.life(0).system()).ageOfLastGood()).isPresent();
          assertThat(listed()).isEmpty();
        });
  }

  @Test
  @Tag("soak")
  void a_backup_is_refused_below_level_2() {
    run(
        3,
        "troupe.compatibility.max-level = 1",
        () ->
            assertThat(await(begin(0, progress -> {})))
                .isInstanceOf(AdminResult.Refused.class)
                .asString()
                .contains("troupe.compatibility.max-level"));
  }

  @Test
  @Tag("soak")
  void a_node_without_a_replica_reads_large_items_from_another_one_when_the_first_dies() {
    run(
        5,
        SLOW,
        () -> {
          world.await(
              "shards move", () -> store(0).ring().placement().orElseThrow().moves().isEmpty());
          Shard shard = shards(0).all().get(0);
          int reader =
              IntStream.range(0, 5)
                  .filter(node -> !shard.nodes().contains(world.nodes().get(node)))
                  .findFirst()
                  .orElseThrow();
          List<String> ids = idsIn(0, 3);
          ids.forEach(id -> put(0, id, 300_000));
          List<Progress> progress = new ArrayList<>();
          CompletableFuture<AdminResult<Backup>> backup = begin(reader, progress::add);
          world.pass(Duration.ofSeconds(2));

          NodeId askedFirst = shard.nodes().get(2);
          world.node(askedFirst).crash(Loss.NOTHING);

          BackupContent content = contentOf(done(backup));
          assertThat(ids).allMatch(id -> content.revision(id) == 1);
          assertThat(progress).filteredOn(step -> step.total() == 0).as("cuts").hasSize(1);
        });
  }

  @Test
  @Tag("soak")
  void a_backup_begins_again_when_no_replica_has_its_cut() {
    run(
        3,
        SLOW,
        () -> {
          idsIn(0, 3).forEach(id -> put(0, id, 100_000));
          CompletableFuture<AdminResult<Backup>> backup = begin(0, progress -> {});
          world.pass(Duration.ofSeconds(1));
          put(0, "later", 1);

          IntStream.range(0, 3).forEach(node -> shards(node).all().get(0).link().cuts().endAll());

          assertThat(contentOf(done(backup)).revision("later")).isOne();
          assertThat(listed()).hasSize(1);
          world.pass(Duration.ofSeconds(1));
          assertThat(openCuts(0) + openCuts(1) + openCuts(2)).isZero();
        });
  }

  private void run(int nodes, String settings, Runnable test) {
    world = new StoreWorld(nodes, "ring", settings, any -> Behaviors.empty(), same -> test.run());
    world.run();
  }

  private URI target() {
    return directory.resolve("target").toUri();
  }

  private StoreNode store(int node) {
    return StoreNode.get(world.life(node).system());
  }

  private Shards shards(int node) {
    return store(node).shards().placedNow().orElseThrow();
  }

  private List<String> idsIn(int shard, int count) {
    return IntStream.range(0, 100)
        .mapToObj(number -> "id" + number)
        .filter(id -> shards(0).numberOf(id) == shard)
        .limit(count)
        .toList();
  }

  private List<String> problems(int node) {
    return store(node).health().problems().now().stream()
        .filter(it -> it.contains("backup"))
        .toList();
  }

  private int openCuts(int node) {
    return shards(node).all().stream().mapToInt(shard -> shard.link().cuts().count()).sum();
  }

  private void put(int node, String id, int bytes) {
    ChangeState.Builder change =
        ChangeState.newBuilder()
            .setPersistenceId(id)
            .setChange(++changes)
            .setState(Serialized.newBuilder().setPayload(ByteString.copyFrom(new byte[bytes])));
    Command command = Command.newBuilder().setChangeState(change).build();
    assertThat(await(shards(node).of(id).write(command)).hasDone()).isTrue();
  }

  private CompletableFuture<AdminResult<Backup>> begin(int node, Consumer<Progress> progress) {
    return ShardingAdmin.get(world.life(node).system())
        .backup(target(), false, progress)
        .toCompletableFuture();
  }

  private <T> T await(CompletionStage<T> stage) {
    CompletableFuture<T> result = stage.toCompletableFuture();
    world.runAll();
    world.await("there is no result", result::isDone);
    return result.join();
  }

  private Backup done(CompletionStage<AdminResult<Backup>> backup) {
    AdminResult<Backup> result = await(backup);
    assertThat(result).isInstanceOf(AdminResult.Done.class);
    return ((AdminResult.Done<Backup>) result).value();
  }

  private List<Backup> listed() {
    try {
      return Files.isDirectory(Path.of(target()))
          ? Backups.list(target(), why -> assertThat(why).isNull())
          : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private BackupContent contentOf(Backup backup) {
    try {
      return BackupOperator.contentOf(target(), backup);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
