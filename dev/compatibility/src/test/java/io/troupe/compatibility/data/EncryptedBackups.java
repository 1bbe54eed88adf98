package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.BackedUpEntities.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.ShardingAdmin;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A chain of encrypted backups, in format 4, and its key file. The increment has another key than
 * the full backup. The keys protect nothing but these notebooks. Needs compatibility level 4.
 */
final class EncryptedBackups {
  private static final String BACKUPS = "backups";
  private static final String KEYS = "keys.json";

  private EncryptedBackups() {}

  private static String settings(Path directory) {
    return "troupe.sharding.backup.key-file = \"%s\"\n".formatted(directory.resolve(KEYS));
  }

  static void write(Path directory, Engine engine) throws IOException {
    URI target = Files.createDirectories(directory.resolve(BACKUPS)).toUri();
    Backups.createKeyFile(directory.resolve(KEYS));
    Systems nodes = Entities.alone(directory, engine, settings(directory));
    Notebooks notebooks = Entities.start(nodes, 1, directory, name -> {});
    ShardingAdmin admin = ShardingAdmin.get(nodes.system(1));
    Systems.await("the level has risen", () -> Systems.levelOf(directory, 1) >= 4);

    notebooks.writeLines(1, 15);
    done(admin.backup(target, true, step -> {}));
    Backups.rotateKey(directory.resolve(KEYS));
    notebooks.writeLines(16, Notebooks.LINES);
    notebooks.finish();
    done(admin.backup(target, false, step -> {}));
  }

  static void check(Path directory, Engine engine) throws IOException {
    URI target = directory.resolve(BACKUPS).toUri();
    Path keys = directory.resolve(KEYS);
    assertThat(Backups.list(target, why -> {})).as("without the keys").isEmpty();
    assertThat(Backups.list(target, keys, why -> {})).map(Backup::number).containsExactly(0, 1);
    assertThat(Backups.verify(target, keys, step -> {})).isEmpty();

    String settings = settings(directory) + Entities.AWAIT_RESTORE;
    try (Systems nodes = Entities.alone(directory.resolve("restored"), engine, settings)) {
      Notebooks notebooks = Entities.start(nodes, 1, directory, name -> {});
      done(ShardingAdmin.get(nodes.system(1)).restore(target, step -> {}));
      notebooks.check();
    }
  }
}
