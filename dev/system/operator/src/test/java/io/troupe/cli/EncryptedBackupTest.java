package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's steps for encrypted backups, on real nodes. */
class EncryptedBackupTest {
  private static String keyIn(String output) {
    return output.replaceAll("(?s).*new key (\\d+).*", "$1");
  }

  @Test
  @Tag("ci")
  void keys_are_made_and_rotated_and_the_chain_is_verified_and_restored(@TempDir Path directory)
      throws Exception {
    String keys = directory.resolve("keys.json").toString();
    Path files = Files.createDirectory(directory.resolve("files"));
    String target = files.resolve("backups").toString();
    String settings = "troupe.sharding.backup.key-file = \"" + keys + "\"\n";
    JarClasses jar = new JarClasses();
    assertThat(jar.run("backup", "key", "rotate", keys).failed(1)).contains("no such file");
    String first = keyIn(jar.run("backup", "key", "create", keys).done());
    assertThat(jar.run("backup", "key", "create", keys).failed(1)).contains("exists already");

    try (NotesApplication node =
        NotesApplication.start(directory.resolve("old"), files, settings)) {
      node.add("anna", "before the rotation");
      node.run("backup", "create", target).done();
      String added = jar.run("backup", "key", "add", keys).done();
      jar.run("backup", "key", "activate", keys, keyIn(added)).done();
      assertThat(jar.run("backup", "key", "retire", keys, first, target).failed(1))
          .contains("needs key " + first);
      jar.run("backup", "key", "rotate", keys).done();
      jar.run("backup", "key", "retire", keys, keyIn(added), target).done();
      node.add("anna", "after the rotation");
      node.run("backup", "create", target).done();
    }

    Ran withoutKeys = jar.run("backup", "verify", target);
    withoutKeys.failed(1);
    assertThat(withoutKeys.out()).contains("--key-file");
    assertThat(jar.run("backup", "list", target, "--key-file", keys).done()).contains("increment");
    assertThat(jar.run("backup", "verify", target, "--key-file", keys).done()).contains("intact");
    try (NotesApplication next =
        NotesApplication.awaitingCommand(directory.resolve("next"), files, settings)) {
      next.run("backup", "restore", target).done();
      assertThat(next.run("entity", "Notes", "anna").done())
          .contains("before the rotation", "after the rotation");
    }
  }

  @Test
  @Tag("ci")
  void a_mend_takes_a_backup_from_before_the_encryption_and_a_restore_survives_a_crash(
      @TempDir Path directory) throws Exception {
    String keys = directory.resolve("keys.json").toString();
    Path files = Files.createDirectory(directory.resolve("files"));
    Path target = files.resolve("backups");
    String settings = "troupe.sharding.backup.key-file = \"" + keys + "\"\n";
    new JarClasses().run("backup", "key", "create", keys).done();
    try (NotesApplication node = NotesApplication.start(directory.resolve("old"), files, "")) {
      node.add("anna", "good");
      node.run("backup", "create", target.toString()).done();
    }
    Backup clear = Backups.list(target.toUri(), Assertions::fail).get(0);

    try (NotesApplication node =
        NotesApplication.start(directory.resolve("old"), files, settings)) {
      node.add("anna", "bad");
      node.run("backup", "create", target.toString()).done();
      String mend =
          "mend Notes anna --yes --from-backup %s --before %s"
              .formatted(target, clear.time().plusMillis(1));

      assertThat(node.run(mend.split(" ")).failed(1)).contains("--trust-unencrypted");
      assertThat(node.run((mend + " --trust-unencrypted").split(" ")).done())
          .contains("after   good", "1 repaired");
    }

    String chain = clear.store().toEpochMilli() + "-2";
    Files.write(target.resolve(chain + "/000000001-0123456789abcdef-0.piece"), new byte[1]);
    try (NotesApplication next =
        NotesApplication.awaitingCommand(directory.resolve("next"), files, settings)) {
      assertThat(next.run("backup", "restore", target.toString()).done())
          .contains("backup " + chain + ".1 has pieces but no manifest", "id " + chain + ".0");
    }
  }
}
