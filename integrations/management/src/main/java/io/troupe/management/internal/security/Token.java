package io.troupe.management.internal.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.internal.settings.Section;
import io.troupe.sharding.spi.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The secret that operators present. No message or log line contains it. Thread-safe. */
final class Token {
  private static final int MAX_FILE_BYTES = 4096;
  static final Pattern FORM = Pattern.compile("[!-~]{16,1024}");
  static final String FORM_FIX =
      "a token has 16 to 1024 ASCII characters and no blanks: make one with `openssl rand -hex 32`";

  private final Supplier<Optional<String>> current;

  private Token(Supplier<Optional<String>> current) {
    this.current = current;
  }

  /**
   * Returns the configured token, if any. A file is read at each use, so that it can be changed.
   */
  static Optional<Token> read(Section section) {
    String text = section.text("token").strip();
    Optional<Path> file = section.file("token-file");
    if (file.isPresent() && !text.isEmpty()) {
      throw section.invalid("token-file", "set either this or troupe.management.token");
    } else if (file.isPresent()) {
      requireToken(section, file.get());
      return Optional.of(new Token(() -> tokenIn(file.get())));
    } else if (text.isEmpty()) {
      return Optional.empty();
    } else if (!FORM.matcher(text).matches()) {
      throw section.invalid("token", FORM_FIX);
    }
    return Optional.of(new Token(() -> Optional.of(text)));
  }

  boolean matches(String presented) {
    return current.get().filter(token -> areEqual(token, presented)).isPresent();
  }

  /** Compares digests, so that the time tells nothing of the token, not even its length. */
  static boolean areEqual(String token, String presented) {
    return MessageDigest.isEqual(digest(token), digest(presented));
  }

  private static void requireToken(Section section, Path file) {
    try {
      if (!FORM.matcher(contentOf(file)).matches()) {
        throw section.invalid("token-file", "in " + file + ", " + FORM_FIX);
      }
    } catch (IOException e) {
      throw section.invalid("token-file", "name a file that this process can read");
    }
  }

  /** A file that is gone or emptied lets nobody in. */
  private static Optional<String> tokenIn(Path file) {
    try {
      return Optional.of(contentOf(file)).filter(FORM.asMatchPredicate());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static String contentOf(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return SavedText.ofAscii(in.readNBytes(MAX_FILE_BYTES)).strip();
    }
  }

  private static byte[] digest(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
