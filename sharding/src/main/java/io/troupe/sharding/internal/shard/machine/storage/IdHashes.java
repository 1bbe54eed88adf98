package io.troupe.sharding.internal.shard.machine.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import troupe.shaded.protobuf.ByteString;

/**
 * Names an erased id without keeping it: SHA-256. Backups hold these hashes, so they never change.
 *
 * <p>The hash covers the letter p for a persistence id or r for a remembered entity, the length of
 * the type (4), the type, and the id, in UTF-8. For a persistence id the type is empty.
 */
public final class IdHashes {
  private IdHashes() {}

  /** Returns the hash of a persistence id. */
  public static ByteString of(String persistenceId) {
    return hash('p', "", persistenceId);
  }

  /** Returns the hash of a remembered entity. */
  public static ByteString of(String type, String entityId) {
    return hash('r', type, entityId);
  }

  private static ByteString hash(char kind, String type, String id) {
    byte[] typeBytes = type.getBytes(UTF_8);
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(
          ByteBuffer.allocate(1 + Integer.BYTES).put((byte) kind).putInt(typeBytes.length).array());
      digest.update(typeBytes);
      return ByteString.copyFrom(digest.digest(id.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }
}
