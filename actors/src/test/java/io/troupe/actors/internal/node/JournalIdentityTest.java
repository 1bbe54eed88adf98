package io.troupe.actors.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.Directories;
import io.troupe.persistence.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalIdentityTest {
  @Test
  void the_refusal_of_a_node_without_its_journal_says_how_to_fill_the_node(@TempDir Path place)
      throws IOException {
    try (DataDirectory directory = DataDirectory.open(place, Map.of("node-id", "node-1"))) {
      Path journal = Files.createDirectory(directory.resolve("journal"));
      DurableFile.write(journal.resolve("identity"), out -> out.write(1));
      JournalIdentity identity = new JournalIdentity(directory);
      identity.remember();
      identity.check();

      Directories.deleteAll(journal);

      assertThatThrownBy(identity::check)
          .hasMessageContainingAll(
              "bring it back", "move all of " + directory.path(), "the same troupe.node-id");
      assertThat(journal).doesNotExist();
    }
  }
}
