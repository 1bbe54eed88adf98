package io.troupe.sharding.spi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The hash of an id, of which the audit trail has a keyed digest. Lines of release fa471d0fd have
 * this hash itself, so they can be given a key without the ids. Needs only the JDK.
 */
public final class AuditHash {
  /** The regular expression of a hash, and of a digest. */
  public static final String FORM = "[0-9a-f]{16}";

  private AuditHash() {}

  /** Returns the first 16 hexadecimal digits of the SHA-256 of a text. */
  public static String of(String text) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
      return HexFormat.of().formatHex(hash, 0, Long.BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
