package io.troupe.management.internal.security;

import io.troupe.persistence.DurableFile;
import io.troupe.sharding.spi.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The token that a server without configured credentials keeps in its data directory. The file is
 * read at each request. No message or log line contains the token. Thread-safe.
 */
public final class OwnToken {
  private static final Logger LOG = LoggerFactory.getLogger(OwnToken.class);
  private static final String FILE = "management-token";

  private final Supplier<Optional<Path>> directory;

  OwnToken(Supplier<Optional<Path>> directory) {
    this.directory = directory;
  }

  /**
   * Writes a token, unless the directory has one. A token that is not needed is deleted, so that it
   * cannot come back into force.
   */
  public static void prepare(Path directory, boolean isNeeded) throws IOException {
    Path file = directory.resolve(FILE);
    if (isNeeded) {
      SecretFile.readOrDraw(file);
      LOG.info("Management needs a token. {}", adviceFor(file));
    } else {
      DurableFile.delete(file);
    }
  }

  boolean matches(String presented) {
    return file()
        .flatMap(SecretFile::read)
        .filter(token -> Token.areEqual(token, presented))
        .isPresent();
  }

  /** Returns how to use the token; empty while no node runs. */
  Optional<String> advice() {
    return file().map(OwnToken::adviceFor);
  }

  private Optional<Path> file() {
    return directory.get().map(it -> it.resolve(FILE));
  }

  private static String adviceFor(Path file) {
    return ("This server has written its own token to a file. On its machine, name that file, as in"
            + " `troupe jobs --token-file %s`, or send the token as \"Authorization: Bearer"
            + " TOKEN\". To give all nodes one token, set troupe.management.token-file.")
        .formatted(file);
  }
}
