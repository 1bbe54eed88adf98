package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Codec;
import io.troupe.actors.RegisterSpec;
import io.troupe.actors.Troupe;
import io.troupe.management.TroupeManagement;
import io.troupe.rig.Jobs;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One configuration serves the first start, a restart, and the restore after a disaster. */
class InitCommandTest {
  @Test
  @Tag("ci")
  void init_begins_a_store_once_and_a_restore_begins_the_next(@TempDir Path directory)
      throws IOException {
    Path files = Files.createDirectory(directory.resolve("files"));
    String target = files.resolve("backups").toString();
    try (NotesApplication node =
        NotesApplication.awaitingCommand(directory.resolve("old"), files, "")) {
      awaitAdvice(node);
      assertThat(node.run("init").done()).contains("the cluster is bootstrapped");
      node.add("anna", "before the disaster");
      assertThat(node.run("init").failed(1)).contains("has a store already");
      node.run("backup", "create", target).done();
    }

    try (NotesApplication node =
        NotesApplication.awaitingCommand(directory.resolve("new"), files, "")) {
      awaitAdvice(node);
      node.run("backup", "restore", files.resolve("misspelt").toString()).failed(1);
      awaitAdvice(node);
      node.run("backup", "restore", target).done();
      assertThat(node.run("entity", "Notes", "anna").done()).contains("before the disaster");
    }

    try (NotesApplication node =
        NotesApplication.awaitingCommand(directory.resolve("new"), files, "")) {
      node.add("anna", "after a restart");
      assertThat(node.run("init").failed(1))
          .contains("has a store already", "nothing is to be done");
    }
  }

  @Test
  @Tag("full")
  void init_after_a_restore_begins_only_groups_and_says_so(@TempDir Path directory) {
    URI target = directory.resolve("backups").toUri();
    try (Rig old = Rig.of(1).settings(NodeSettings.NO_NETWORK).onStart(Accounts::init).start()) {
      Accounts.deposit(old.system(), "anna", 1);
      Jobs.done(ShardingAdmin.get(old.system()).backup(target, true, _ -> {}));
    }
    String waits = "troupe { sharding.bootstrap = command, registers.seats.members = [node-1] }";
    try (Rig fresh = Rig.of(1).settings(NodeSettings.NO_NETWORK + waits).startUnready()) {
      Troupe.get(fresh.system()).register(RegisterSpec.of("seats", Codec.utf8()));
      StoreNode store = StoreNode.get(fresh.system());
      Jobs.done(store.bootstrap().begin(/* isForRestore= */ true));
      Waiting.get(store.shards().placed());
      int port =
          Waiting.get(TroupeManagement.get(fresh.system()).address()).orElseThrow().getPort();

      assertThat(Ran.at("127.0.0.1:" + port, "init").failed(1)).contains("waits for a restore");

      Jobs.done(ShardingAdmin.get(fresh.system()).restore(target, _ -> {}));
      assertThat(Ran.at("127.0.0.1:" + port, "init").done())
          .contains("this node may bootstrap its groups");
    }
  }

  private static void awaitAdvice(NotesApplication node) {
    Waiting.until(
        "the status names both commands",
        () -> node.run("status").toString(),
        status -> status.contains("troupe init") && status.contains("troupe backup restore"));
  }
}
