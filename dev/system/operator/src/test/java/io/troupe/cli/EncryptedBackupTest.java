package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's steps for encrypted backups, on real nodes. */
class EncryptedBackupTest {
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
    jar.run("backup", "key", "create", keys).done();
    assertThat(jar.run("backup", "key", "create", keys).failed(1)).contains("exists already");

    try (NotesApplication node =
        NotesApplication.start(directory.resolve("old"), files, settings)) {
      node.add("anna", "before the rotation");
      node.run("backup", "create", target).done();
      jar.run("backup", "key", "rotate", keys).done();
      node.add("anna", "after the rotation");
      node.run("backup", "create", target).done();
    }

    Ran withoutKeys = jar.run("backup", "verify", target);
    withoutKeys.failed(1);
    assertThat(withoutKeys.out()).contains("--key-file");
    assertThat(jar.run("backup", "list", target, "--key-file", keys).done()).contains("increment");
    assertThat(jar.run("backup", "verify", target, "--key-file", keys).done()).contains("intact");
    try (NotesApplication next =
        NotesApplication.awaitingRestore(directory.resolve("next"), files, settings)) {
      next.run("restore", target).done();
      assertThat(next.run("entity", "Notes", "anna").done())
          .contains("before the rotation", "after the rotation");
    }
  }
}
