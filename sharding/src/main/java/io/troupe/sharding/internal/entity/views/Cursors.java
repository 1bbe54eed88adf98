package io.troupe.sharding.internal.entity.views;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.shard.client.Shard;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.zip.CRC32C;
import troupe.shaded.protobuf.ByteString;

/**
 * Turns the place after a page into a text and back: a version, the key of the page's last row, and
 * a checksum that also covers what was listed. Users may store cursors.
 *
 * @param subject names what is listed, for the checksum and for errors
 */
public record Cursors(String subject) {

  private static final byte VERSION = 1;

  /** More than the longest persistence id takes as a cursor. */
  private static final int MAX_CHARS = 2 * Shard.MAX_ID_BYTES;

  public static Cursors ofView(String name) {
    return new Cursors("the view " + name);
  }

  public static Cursors ofEntities(String type) {
    return new Cursors("the entities of type " + type);
  }

  public static Cursors ofPersistenceIds() {
    return new Cursors("the persistence ids");
  }

  public String encode(ByteString key) {
    ByteBuffer bytes = ByteBuffer.allocate(1 + key.size() + Integer.BYTES).put(VERSION);
    key.copyTo(bytes);
    CRC32C checksum = new CRC32C();
    checksum.update(subject.getBytes(UTF_8));
    checksum.update(bytes.array(), 0, bytes.position());
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(bytes.putInt((int) checksum.getValue()).array());
  }

  /**
   * Returns the key in a cursor.
   *
   * @throws IllegalArgumentException if the text is no cursor of this subject
   */
  public ByteString decode(String cursor) {
    try {
      byte[] bytes =
          cursor.length() > MAX_CHARS ? new byte[0] : Base64.getUrlDecoder().decode(cursor);
      if (bytes.length > 1 + Integer.BYTES) {
        ByteString key = ByteString.copyFrom(bytes, 1, bytes.length - 1 - Integer.BYTES);
        if (encode(key).equals(cursor)) {
          return key;
        }
      }
    } catch (IllegalArgumentException notBase64) {
      // The error below says all that the caller can use.
    }
    throw Names.refused(
        "cursor",
        cursor,
        "is damaged, or is not of %s: give the `next` of one of its pages, or no cursor for the first page"
            .formatted(Printable.of(subject)));
  }
}
