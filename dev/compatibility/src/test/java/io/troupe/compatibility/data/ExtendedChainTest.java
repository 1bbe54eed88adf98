package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.BackedUpEntities.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.Compatibility;
import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Backups;
import io.troupe.sharding.ShardingAdmin;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ExtendedChainTest {
  @Test
  void a_chain_of_the_latest_release_is_extended_after_the_upgrade_and_restored(
      @TempDir Path directory) throws Exception {
    Release.LATEST.unpack(Scenario.BACKUPS, Engine.NATIVE, directory);
    URI target = directory.resolve("backups").toUri();
    Backup last = Backups.list(target, why -> {}).get(2);

    try (Systems nodes = new Systems(directory, Engine.NATIVE, Entities.settings(Engine.NATIVE))) {
      Entities.start(nodes, 3, directory, name -> {});
      Systems.await(
          "the level has risen", () -> Systems.levelOf(directory, 1) == Compatibility.NEWEST);
      Systems.get(Entities.ask(nodes.system(1), "later", "of this build"));
      Backup next = done(ShardingAdmin.get(nodes.system(1)).backup(target, false, step -> {}));
      assertThat(next.chain()).isEqualTo(last.chain());
      assertThat(next.number()).isEqualTo(last.number() + 1);
    }

    try (Systems nodes =
        Entities.alone(directory.resolve("restored"), Engine.NATIVE, Entities.AWAIT_RESTORE)) {
      Entities.start(nodes, 1, directory, name -> {});
      done(ShardingAdmin.get(nodes.system(1)).restore(target, step -> {}));
      assertThat(Systems.get(Entities.ask(nodes.system(1), "later", ""))).contains("of this build");
      assertThat(Systems.get(Entities.ask(nodes.system(1), "erased", ""))).isEmpty();
      for (String name : Notebooks.NAMES) {
        assertThat(Systems.get(Entities.ask(nodes.system(1), name, "")).lines())
            .hasSize(Notebooks.LINES);
      }
    }
  }
}
