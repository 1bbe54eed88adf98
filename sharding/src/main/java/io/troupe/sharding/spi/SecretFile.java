package io.troupe.sharding.spi;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.troupe.persistence.Directories;
import io.troupe.persistence.FileAccess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/** A file with one line of random text, which only its owner may read. All methods block. */
public final class SecretFile {
  private static final int SECRET_BYTES = 32;
  private static final int MAX_FILE_BYTES = 4096;
  private static final SecureRandom RANDOM = new SecureRandom();

  private SecretFile() {}

  /** Returns a new secret of 64 hexadecimal digits. */
  public static String draw() {
    byte[] bytes = new byte[SECRET_BYTES];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Returns the secret; empty if the file is missing, cannot be read, or holds none. */
  public static Optional<String> read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.of(SavedText.ofAscii(in.readNBytes(MAX_FILE_BYTES)).strip())
          .filter(text -> text.matches("[!-~]{16,1024}"));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns the secret. If the file does not exist, a new secret is durable when this returns.
   *
   * @throws IOException if the file exists and gives no secret. It is left as it is
   */
  public static String readOrDraw(Path file) throws IOException {
    if (!Files.notExists(file)) {
      return read(file)
          .orElseThrow(() ->
              new IOException(
                  file
                      + " cannot be read, or lacks a secret of 16 to 1024 ASCII characters: put it"
                      + " back, or delete it to get a new secret"));
    }
    String secret = draw();
    Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
    Files.deleteIfExists(unfinished);
    try (FileChannel out = FileAccess.OWNER.open(unfinished, CREATE_NEW, WRITE)) {
      Channels.newOutputStream(out).write((secret + "\n").getBytes(US_ASCII));
      out.force(true);
    }
    Files.move(unfinished, file, ATOMIC_MOVE);
    Directories.sync(file.resolveSibling("."));
    return secret;
  }
}
