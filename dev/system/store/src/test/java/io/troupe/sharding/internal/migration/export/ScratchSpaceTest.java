package io.troupe.sharding.internal.migration.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchSpaceTest {
  @Test
  void an_import_uses_the_scratch_directory_and_names_its_key_if_it_cannot(@TempDir Path directory)
      throws IOException {
    Path scratch = Files.createFile(directory.resolve("scratch"));
    Path file = directory.resolve("all.jsonl");
    String setting = "troupe.sharding.scratch-dir = \"%s\"".formatted(scratch);
    try (Rig cluster =
        Rig.of(1, directory.resolve("nodes")).settings(NodeSettings.NO_NETWORK + setting).start()) {
      ShardingAdmin admin = ShardingAdmin.get(cluster.system("node-1"));
      assertThat(Waiting.get(admin.export(file, progress -> {})))
          .isInstanceOf(AdminResult.Done.class);

      assertThat(Waiting.get(admin.importFrom(file, progress -> {})))
          .asString()
          .contains(scratch.toString(), "set troupe.sharding.scratch-dir");

      Files.delete(scratch);
      assertThat(Waiting.get(admin.importFrom(file, progress -> {})))
          .isInstanceOf(AdminResult.Done.class);
      assertThat(scratch).isEmptyDirectory();
    }
  }
}
