package io.troupe.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.ShardingAdmin;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;

/**
 * The nodes of {@link Entities} from compatibility level 2 on, beside a chain of backups and an
 * export of them. One entity is erased between two backups.
 */
final class BackedUpEntities {
  private static final String ERASED = "erased";
  private static final String BACKUPS = "backups";
  private static final String EXPORT = "export.jsonl";

  private BackedUpEntities() {}

  static void write(Path directory, Engine engine) throws IOException {
    Systems nodes = new Systems(directory, engine, Entities.settings(engine));
    Notebooks notebooks = Entities.start(nodes, 3, directory, name -> {});
    ShardingAdmin admin = ShardingAdmin.get(nodes.system(1));
    URI target = Files.createDirectories(directory.resolve(BACKUPS)).toUri();
    Systems.await("the level has risen", () -> Systems.levelOf(directory, 1) > 1);

    notebooks.writeLines(1, 15);
    Systems.get(Entities.ask(nodes.system(1), ERASED, "secret"));
    done(admin.backup(target, true, step -> {}));
    done(admin.erase(Notebook.TYPE, ERASED, step -> {}));
    notebooks.writeLines(16, 25);
    done(admin.backup(target, false, step -> {}));
    notebooks.writeLines(26, Notebooks.LINES);
    notebooks.finish();
    done(admin.backup(target, false, step -> {}));
    done(admin.export(directory.resolve(EXPORT), step -> {}));
  }

  static void check(Path directory, Engine engine) throws IOException {
    URI target = directory.resolve(BACKUPS).toUri();
    assertThat(Backups.list(target, why -> {})).map(Backup::number).containsExactly(0, 1, 2);
    assertThat(Backups.verify(target, step -> {})).isEmpty();

    Entities.check(directory, engine);
    checkRestore(directory, engine, target);
    checkImport(directory, engine);
  }

  private static void checkRestore(Path directory, Engine engine, URI target) throws IOException {
    try (Systems nodes =
        Entities.alone(directory.resolve("restored"), engine, Entities.AWAIT_RESTORE)) {
      Notebooks notebooks = Entities.start(nodes, 1, directory, name -> {});
      done(ShardingAdmin.get(nodes.system(1)).restore(target, step -> {}));

      notebooks.check();
      assertThat(Systems.get(Entities.ask(nodes.system(1), ERASED, ""))).isEmpty();
    }
  }

  /** An import gives new offsets. */
  private static void checkImport(Path directory, Engine engine) {
    try (Systems nodes = Entities.alone(directory.resolve("imported"), engine, "")) {
      Notebooks notebooks = Entities.start(nodes, 1, directory, name -> {});
      ShardingAdmin admin = ShardingAdmin.get(nodes.system(1));
      assertThat(done(admin.importFrom(directory.resolve(EXPORT), step -> {})).refused()).isEmpty();

      notebooks.checkContent();
    }
  }

  static <T> T done(CompletionStage<AdminResult<T>> asked) {
    AdminResult<T> result = Systems.get(asked);
    assertThat(result).isInstanceOf(AdminResult.Done.class);
    return ((AdminResult.Done<T>) result).value();
  }
}
