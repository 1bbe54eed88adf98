package io.troupe.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose logs are in one journal does not start with another, in which they are missing. */
@Tag("ci")
class JournalChangeTest {
  private static final String EMBEDDED = "";

  @TempDir Path directory;
  @TempDir Path journals;

  @Test
  void a_node_of_the_embedded_journal_refuses_another_and_keeps_its_data() {
    write(EMBEDDED);

    assertRefused(other("first"), "= first", "the embedded journal");
    assertKept(EMBEDDED);
  }

  @Test
  void a_node_of_another_journal_refuses_the_embedded_one_and_a_third() {
    write(other("first"));

    assertRefused(EMBEDDED, "is not set", "the journal first");
    assertRefused(other("second"), "= second", "the journal first");
    assertKept(other("first"));
  }

  @Test
  void a_directory_that_does_not_name_its_journal_refuses_the_embedded_one() throws IOException {
    write(other("first"));
    Files.deleteIfExists(directory.resolve("journal-plugin-id")); // as earlier releases left it

    assertRefused(EMBEDDED, "is not set", "another journal");
    assertKept(other("first"));
    assertRefused(other("second"), "= second", "the journal first");
  }

  @Test
  void a_journal_can_be_renamed_as_the_refusal_says() throws IOException {
    write(other("first"));
    String renamed = other("renamed") + "renamed.dir = \"" + journals.resolve("first") + "\"";

    assertRefused(renamed, "delete " + directory.toRealPath().resolve("journal-plugin-id"));
    Files.delete(directory.resolve("journal-plugin-id"));

    assertKept(renamed);
  }

  private String other(String id) {
    return """
    troupe.log.journal-plugin-id = %1$s
    %1$s = %2$s
    %1$s.dir = "%3$s"
    """
        .formatted(
            id,
            ConfigFactory.load()
                .getObject("troupe.persistence.leveldb.journal")
                .render(ConfigRenderOptions.concise()),
            journals.resolve(id));
  }

  private void write(String config) {
    try (TestNode node = new TestNode(directory, config)) {
      node.write("+a");
    }
  }

  private void assertKept(String config) {
    try (TestNode node = new TestNode(directory, config)) {
      assertThat(node.read("all")).isEqualTo("+a");
    }
  }

  private void assertRefused(String config, String... words) {
    assertThatExceptionOfType(TroupeConfigurationException.class)
        .isThrownBy(() -> new TestNode(directory, config).close())
        .withMessageContaining("troupe.log.journal-plugin-id")
        .withMessageContainingAll(words);
  }
}
