package io.troupe.sharding;

import static io.troupe.rig.Jobs.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.sharding.spi.JobSummary;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** I112: a restore of a backup from before some erasures. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class RestoredErasuresTest {

  private static final List<String> IDS = List.of("anna", "ben", "cleo", "dora");

  private Path directory;
  private URI target;
  private String early;

  /**
   * Dora is erased and made anew before the early backup. An increment knows the erasure of anna,
   * and only a full backup knows that of ben.
   */
  @BeforeAll
  void eraseBetweenBackups(@TempDir Path temporary) {
    directory = temporary;
    target = directory.resolve("backups").toUri();
    try (Rig cluster = describe("first", "").start()) {
      MendingNode node = new MendingNode(cluster.system("node-1"));
      ShardingAdmin admin = node.admin();
      node.ask(Diaries.TYPE, "dora", "old");
      done(admin.backup(target, true, step -> {}));
      done(admin.erase("diary", "dora", step -> {}));
      IDS.forEach(id -> node.ask(Diaries.TYPE, id, id));
      early = done(admin.backup(target, false, step -> {})).id();
      done(admin.erase("diary", "anna", step -> {}));
      done(admin.backup(target, false, step -> {}));
      done(admin.erase("diary", "ben", step -> {}));
      done(admin.backup(target, true, step -> {}));
    }
  }

  private Rig.Builder describe(String name, String settings) {
    return Rig.of(1, directory.resolve(name)).settings(settings).onStart(new Diaries()::init);
  }

  /** Returns the states of all ids after a restore, and then what it has said of erasures. */
  private List<String> restore(
      String name,
      BiFunction<ShardingAdmin, Consumer<Progress>, CompletionStage<AdminResult<Backup>>> how) {
    List<String> steps = new CopyOnWriteArrayList<>();
    try (Rig cluster = describe(name, "troupe.sharding.bootstrap = command").startUnready()) {
      MendingNode node = new MendingNode(cluster.system("node-1"));
      done(how.apply(node.admin(), now -> steps.add(now.step())));
      return Stream.concat(
              IDS.stream().map(id -> node.ask(Diaries.TYPE, id, "")),
              steps.stream()
                  .filter(step -> step.startsWith(JobSummary.WARNING) && step.contains("erased")))
          .toList();
    }
  }

  @Test
  void a_restore_leaves_out_what_was_erased_after_its_backup_and_nothing_else() {
    List<String> seen = restore("plain", (admin, steps) -> admin.restore(target, early, steps));

    assertThat(seen).hasSize(5).startsWith("", "", "cleo", "dora");
    assertThat(seen.get(4)).contains("leaves out", ": 2");
  }

  @Test
  void the_newest_backup_has_nothing_to_warn_of() {
    assertThat(restore("newest", (admin, steps) -> admin.restore(target, steps)))
        .containsExactly("", "", "cleo", "dora");
  }
}
