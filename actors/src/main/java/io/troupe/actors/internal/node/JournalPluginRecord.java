package io.troupe.actors.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ties a data directory to the journal plugin that holds its logs. In another journal they would
 * read as empty, and the node would have forgotten its votes and what it has acknowledged.
 *
 * <p>The embedded journal is known by its {@link JournalIdentity}, any other by a file with its id.
 */
final class JournalPluginRecord {
  private static final String KEY = "troupe.log.journal-plugin-id";

  private final DataDirectory directory;
  private final JournalIdentity embedded;
  private final Path file;

  JournalPluginRecord(DataDirectory directory) {
    this.directory = directory;
    this.embedded = new JournalIdentity(directory);
    this.file = directory.resolve("journal-plugin-id");
  }

  /**
   * Checks that the logs are in no other journal than the embedded one.
   *
   * @throws TroupeConfigurationException if they are
   */
  void requireEmbedded() throws IOException {
    Optional<String> recorded = recorded();
    if (recorded.isPresent()) {
      throw refusal("is not set", "the journal " + recorded.get(), "Set it to " + recorded.get());
    } else if (!embedded.isRemembered() && !embedded.hasJournal() && hasReplicas()) {
      // Written by a release that did not record the id.
      throw refusal("is not set", "another journal", "Set it as it was");
    }
  }

  /**
   * Checks that the logs are in no other journal than the plugin {@code id}, and records it.
   *
   * @throws TroupeConfigurationException if they are
   */
  void require(String id) throws IOException {
    if (embedded.isRemembered()) {
      throw refusal(
          "= " + id, "the embedded journal", "Remove the setting" + unless(id, embedded.file()));
    }
    Optional<String> recorded = recorded();
    if (recorded.isEmpty()) {
      DurableFile.write(file, out -> out.write(id.getBytes(UTF_8)));
    } else if (!recorded.get().equals(id)) {
      throw refusal(
          "= " + id,
          "the journal " + recorded.get(),
          "Set it to " + recorded.get() + unless(id, file));
    }
  }

  private Optional<String> recorded() throws IOException {
    return Files.exists(file)
        ? Optional.of(new String(DurableFile.readAll(file), UTF_8))
        : Optional.empty();
  }

  private boolean hasReplicas() throws IOException {
    Path replicas = directory.resolve(GroupActors.SNAPSHOTS);
    if (!Files.isDirectory(replicas)) {
      return false;
    }
    try (Stream<Path> all = Files.list(replicas)) {
      return all.findAny().isPresent();
    }
  }

  private static String unless(String id, Path record) {
    return ". Only if " + id + " does hold this node's logs, delete " + record;
  }

  private TroupeConfigurationException refusal(String setting, String journal, String fix) {
    return new TroupeConfigurationException(
        ("%s %s, but the logs of %s are in %s; without them the node would forget its votes and"
                + " acknowledged writes. %s")
            .formatted(KEY, setting, directory.path(), journal, fix));
  }
}
