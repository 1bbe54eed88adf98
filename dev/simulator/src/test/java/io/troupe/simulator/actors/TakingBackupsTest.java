package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.spi.BackupTarget;
import io.troupe.simulator.Loss;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import troupe.shaded.protobuf.ByteString;

/** Backups of real actors in virtual time, with one fault at a time. */
@Tag("ci")
class TakingBackupsTest extends StoreSteps {
  private static final String SLOW = "troupe.sharding.backup.max-rate = 64 KiB\n";

  @TempDir private Path directory;
  private long changes;

  @Test
  @Given(settings = SLOW)
  void one_backup_runs_at_a_time_and_one_whose_node_dies_does_not_count() {
    IntStream.range(0, 6).forEach(id -> put(0, "id" + id, 50_000));
    CompletableFuture<AdminResult<Backup>> first = begin(0, progress -> {});
    world.pass(Duration.ofSeconds(1));

    assertThat(List.of(world.get(begin(0, progress -> {})), world.get(begin(1, progress -> {}))))
        .allMatch(it -> it instanceof AdminResult.Refused)
        .allMatch(it -> it.toString().contains("a backup is running on node n1"));

    world.kill(0);
    assertThat(world.get(first)).isInstanceOf(AdminResult.Unknown.class);
    assertThat(listed()).isEmpty();

    world.pass(Duration.ofSeconds(5));
    assertThat(requireDone(begin(1, progress -> {})).records()).isEqualTo(6);
    Backup idle = requireDone(begin(2, progress -> {}));
    assertThat(List.of(idle.number(), (int) idle.bytes())).containsExactly(1, 0);

    world.await("a frozen state does not expire", () -> openCuts(1) + openCuts(2) == 0);
  }

  @Test
  void a_hold_that_nobody_releases_costs_a_writer_little_more_than_its_limit() {
    CutStep.Builder hold =
        CutStep.newBuilder().setKind(CutStep.Kind.HOLD).setCut(1).setWaitMillis(50);
    world.get(world.shards(0).of("id").write(Command.newBuilder().setCutStep(hold).build()));
    long beganNanos = world.time().nowNanos();

    put(1, "id", 1);

    assertThat(Duration.ofNanos(world.time().nowNanos() - beganNanos))
        .isBetween(Duration.ofMillis(50), Duration.ofMillis(100));
  }

  @Test
  @OwnWorld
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
          assertThat(world.get(begin(2, progress -> {})).toString()).contains(target.toString());

          assertThat(target.toFile().delete()).isTrue();
          world.await("the problem stays", () -> problems(0).isEmpty() && problems(1).isEmpty());
          Backup first = listed().get(0);

          int leader = world.leader().orElseThrow();
          int other = (leader + 1) % 3;
          world.kill(leader);
          world.pass(Duration.ofSeconds(30));

          assertThat(BackupModule.backupsOf(world.system(other)).ageOfLastGood().orElseThrow())
              .isLessThan(Duration.ofSeconds(4));
          assertThat(listed()).doesNotContain(first).anyMatch(Backup::isFull).hasSizeBetween(1, 12);
          assertThat(problems(other)).isEmpty();
        });
  }

  @Test
  @OwnWorld
  void the_schedule_fails_and_names_the_node_until_all_nodes_share_its_directory() {
    run(
        3,
        schedule("interval = 2s"),
        () -> {
          int apart = (world.leader().orElseThrow() + 1) % 3;
          URI own = directory.resolve("own").toUri();
          restart(apart, "troupe.sharding.backup.target = \"%s\"".formatted(own));
          put(0, "id", 1);
          world.pass(Duration.ofSeconds(10));

          assertThat(listed()).isEmpty();
          assertThat(problems(0))
              .singleElement()
              .asString()
              .contains(
                  "has failed",
                  "node " + world.all().get(apart).id().value() + " does not see",
                  "troupe.sharding.backup.target");

          restart(apart, "troupe.sharding.backup.target = \"\"");
          assertThat(listed()).isEmpty();
          assertThat(problems(0)).singleElement().asString().contains("has no directory");

          restart(apart, "");
          world.await("the problem stays", () -> problems(0).isEmpty() && !listed().isEmpty());
          assertThat(Path.of(target()).toFile().list()).as("no marker is left").hasSize(1);
        });
  }

  @Test
  @OwnWorld
  void the_schedule_goes_on_beside_a_release_that_cannot_look_for_a_marker() {
    run(
        3,
        schedule("interval = 2s") + "\ntroupe.compatibility.max-level = 7",
        () -> {
          restart((world.leader().orElseThrow() + 1) % 3, "troupe.sharding.backup.target = \"\"");
          put(0, "id", 1);

          world.await("no backup is taken", () -> !listed().isEmpty());
        });
  }

  private void restart(int node, String settings) {
    world.kill(node);
    world.all().get(node).configure(ConfigFactory.parseString(settings));
    world.node(node).restart();
    world.pass(Duration.ofSeconds(15));
  }

  @ParameterizedTest
  @ValueSource(strings = {".manifest", ".piece"})
  @OwnWorld
  void the_schedule_begins_a_new_chain_when_its_chain_loses_an_object_and_says_so(String ending) {
    run(
        3,
        schedule("interval = 1s, full-interval = 20s"),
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
  @OwnWorld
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

  @Test
  @OwnWorld
  void the_newest_moment_is_never_older_than_20_s_while_a_full_backup_takes_two_minutes() {
    run(
        3,
        SLOW + schedule("interval = 10s, full-interval = 300s"),
        () -> {
          put(0, "id", 1);
          world.await("no chain begins", () -> hasChain(1));
          Duration oldest = Duration.ZERO;
          // The next full backup begins within an interval after it is due.
          long beganMillis = lastFull().time().plusSeconds(300 + 10).toEpochMilli();
          long fullTookMillis = 0;
          // The writes go on, so the changes that close it take a minute too.
          for (int second = 0; second < 590; second++) {
            put(0, "id" + second, 28_000);
            world.pass(Duration.ofSeconds(1));
            oldest = Collections.max(List.of(oldest, ageOfNewest(), reportedAge(second % 3)));
            if (fullTookMillis == 0 && second > 400 && hasChain(2)) {
              fullTookMillis = nowMillis() - beganMillis;
            }
          }

          System.out.println("full backup: " + fullTookMillis + " ms; oldest moment: " + oldest);
          assertThat(fullTookMillis).isGreaterThan(120_000);
          assertThat(oldest).isLessThan(Duration.ofSeconds(20));
          assertThat(newest().chain()).endsWith("-2");
          BackupContent content = contentOf(newest());
          assertThat(IntStream.range(0, 500)).allMatch(id -> content.revision("id" + id) == 1);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"target", "elsewhere"})
  @OwnWorld
  void increments_go_on_during_a_full_backup_of_the_operator_and_leave_a_scrub_its_turn(
      String name) {
    run(
        3,
        SLOW + schedule("interval = 2s"),
        () -> {
          idsIn(0, 12).forEach(id -> put(0, id, 60_000));
          world.pass(Duration.ofSeconds(15));
          world.await("a backup runs", () -> reportedAge(0).toMillis() / 500 == 1);
          URI withSlash = URI.create(directory.toUri() + name + "/");
          CompletableFuture<AdminResult<Backup>> full =
              world.admin(1).backup(withSlash, true, progress -> {}).toCompletableFuture();

          for (int second = 0; second < 8; second++) {
            put(0, "meanwhile", 1);
            world.pass(Duration.ofSeconds(1));
            assertThat(List.of(ageOfNewest(), reportedAge(2))).allMatch(age -> age.toSeconds() < 3);
          }
          world.await("a cut is always open", this::haveLeadersNoCut);
          assertThat(listed()).noneMatch(backup -> backup.id().endsWith("-2.1"));

          assertThat(requireDone(full).isFull()).isTrue();
          assertThat(ageOfNewest()).isLessThan(Duration.ofSeconds(3));
          assertThat(newest().chain()).endsWith(name.equals("target") ? "-2" : "-1");
        });
  }

  @Test
  @OwnWorld
  void the_schedule_takes_a_new_key_without_a_restart_and_writes_nothing_with_a_wrong_one()
      throws IOException {
    Path keys = directory.resolve("keys.json");
    Path rotated = directory.resolve("rotated.json");
    Path wrong = directory.resolve("wrong.json");
    Backups.createKeyFile(keys);
    Backups.createKeyFile(wrong);
    long newKey = Backups.rotateKey(Files.copy(keys, rotated));
    Path kept = Files.copy(rotated, directory.resolve("kept.json"));
    run(
        3,
        schedule("interval = 1s, key-file = \"" + keys + "\""),
        () -> {
          for (Path next : List.of(rotated, wrong)) {
            put(0, "id", 1);
            world.pass(Duration.ofSeconds(3));
            assertThat(problems(0)).isEmpty();
            assertThat(next.toFile().renameTo(keys.toFile())).isTrue();
          }
          world.pass(Duration.ofSeconds(5));
          assertThat(problems(0)).singleElement().asString().contains("key " + newKey);
        });

    assertThat(Backups.verify(target(), kept, progress -> {})).isEmpty();
    assertThat(Backups.list(target(), kept, why -> {})).filteredOn(Backup::isFull).hasSize(1);
  }

  private String schedule(String settings) {
    return "troupe.sharding.backup { target = \"%s\", %s }".formatted(target(), settings);
  }

  private long nowMillis() {
    return world.timeOfDayMillis(world.nodes().get(0));
  }

  private Duration reportedAge(int node) {
    return BackupModule.backupsOf(world.system(node)).ageOfLastGood().orElseThrow();
  }

  private Duration ageOfNewest() {
    return Duration.ofMillis(nowMillis() - newest().time().toEpochMilli());
  }

  private Backup lastFull() {
    return listed().stream().filter(Backup::isFull).reduce((earlier, later) -> later).orElseThrow();
  }

  /** Returns the backup that a restore would choose. */
  private Backup newest() {
    try (BackupTarget opened = Targets.open(target())) {
      return Manifests.describe(BackupChoice.newest().in(new Catalog(opened), Optional.empty()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
  @OwnWorld
  void the_schedule_begins_no_chain_for_an_empty_store() {
    run(
        3,
        schedule("interval = 1s"),
        () -> {
          assertThat(BackupModule.backupsOf(world.system(0)).ageOfLastGood()).isPresent();
          assertThat(listed()).isEmpty();
        });
  }

  @Test
  @Tag("soak")
  @Given(nodes = 5, settings = SLOW)
  void a_node_without_a_replica_reads_large_items_from_another_one_when_the_first_dies() {
    world.await(
        "shards move", () -> world.store(0).ring().placement().orElseThrow().moves().isEmpty());
    Shard shard = world.shards(0).all().get(0);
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

    BackupContent content = contentOf(requireDone(backup));
    assertThat(ids).allMatch(id -> content.revision(id) == 1);
    assertThat(progress).filteredOn(step -> step.total() == 0).as("cuts").hasSize(1);
  }

  @Test
  @Tag("soak")
  @Given(settings = SLOW)
  void a_backup_begins_again_when_no_replica_has_its_cut() {
    idsIn(0, 3).forEach(id -> put(0, id, 100_000));
    CompletableFuture<AdminResult<Backup>> backup = begin(0, progress -> {});
    world.pass(Duration.ofSeconds(1));
    put(0, "later", 1);

    IntStream.range(0, 3).forEach(node -> world.shards(node).all().get(0).link().cuts().endAll());

    assertThat(contentOf(requireDone(backup)).revision("later")).isOne();
    assertThat(listed()).hasSize(1);
    world.pass(Duration.ofSeconds(1));
    assertThat(openCuts(0) + openCuts(1) + openCuts(2)).isZero();
  }

  private URI target() {
    return directory.resolve("target").toUri();
  }

  private List<String> idsIn(int shard, int count) {
    return IntStream.range(0, 100)
        .mapToObj(number -> "id" + number)
        .filter(id -> world.shards(0).numberOf(id) == shard)
        .limit(count)
        .toList();
  }

  private List<String> problems(int node) {
    return world.store(node).health().problems().now().stream()
        .map(Finding::line)
        .filter(it -> it.contains("backup"))
        .toList();
  }

  /** A follower may apply the end of one cut together with the beginning of the next. */
  private boolean haveLeadersNoCut() {
    return IntStream.range(0, 3)
        .allMatch(node ->
            world.shards(node).all().stream()
                .filter(shard -> shard.leader().equals(Optional.of(new NodeId("n" + (node + 1)))))
                .allMatch(shard -> shard.link().cuts().count() == 0));
  }

  private int openCuts(int node) {
    return world.shards(node).all().stream().mapToInt(shard -> shard.link().cuts().count()).sum();
  }

  private void put(int node, String id, int bytes) {
    ChangeState.Builder change =
        ChangeState.newBuilder()
            .setPersistenceId(id)
            .setChange(++changes)
            .setState(Serialized.newBuilder().setPayload(ByteString.copyFrom(new byte[bytes])));
    Command command = Command.newBuilder().setChangeState(change).build();
    assertThat(world.get(world.shards(node).of(id).write(command)).hasDone()).isTrue();
  }

  private CompletableFuture<AdminResult<Backup>> begin(int node, Consumer<Progress> progress) {
    return world.admin(node).backup(target(), false, progress).toCompletableFuture();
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
    return BackupFiles.contentOf(target(), Optional.empty(), backup);
  }
}
