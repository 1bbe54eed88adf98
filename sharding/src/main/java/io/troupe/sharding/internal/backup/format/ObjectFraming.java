package io.troupe.sharding.internal.backup.format;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import troupe.shaded.protobuf.CodedOutputStream;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.MessageLite;
import troupe.shaded.protobuf.Parser;

/** The bytes around the content of each object. They are the same in all versions of the format. */
final class ObjectFraming {
  private static final int FIRST_VERSION = 1;

  /** The content is a whole object of another version, as {@link EncryptedTarget} encrypts it. */
  static final int VERSION_OF_ENCRYPTION = 4;

  /** The version of clear objects with nothing of level 8, which the latest release can read. */
  static final int VERSION_OF_LEVEL_7 = 7;

  /** The newest version. */
  static final int VERSION = 8;

  private static final byte[] MAGIC = "TROUPEBK".getBytes(US_ASCII);
  static final int HEADER_BYTES = MAGIC.length + 2 * Integer.BYTES;
  static final int OWN_BYTES = HEADER_BYTES + Integer.BYTES;

  private ObjectFraming() {}

  static byte[] wrap(MessageLite content, int version) throws IOException {
    int length = content.getSerializedSize();
    byte[] object = new byte[OWN_BYTES + length];
    content.writeTo(CodedOutputStream.newInstance(object, HEADER_BYTES, length));
    writeAround(object, length, version);
    return object;
  }

  /** Completes an object whose content stands after {@link #HEADER_BYTES}. Returns its checksum. */
  static int writeAround(byte[] object, int contentLength, int version) {
    ByteBuffer bytes = ByteBuffer.wrap(object).put(MAGIC).putInt(version).putInt(contentLength);
    int checksum = computeChecksum(object, contentLength);
    bytes.putInt(HEADER_BYTES + contentLength, checksum);
    return checksum;
  }

  /** Checks an object, and returns its content. */
  static <M> M open(String name, byte[] object, Parser<M> parser) throws UnreadableBackupException {
    requireMagic(name, object);
    int length = object.length - OWN_BYTES;
    if (length < 0 || length < lengthIn(object)) {
      throw new UnreadableBackupException(name, "is truncated to " + object.length + " bytes");
    }
    if (checksum(object) != computeChecksum(object, length)) {
      throw new UnreadableBackupException(name, "is damaged: its checksum is wrong");
    }
    requireKnown(name, versionIn(object));
    if (versionIn(object) == VERSION_OF_ENCRYPTION) {
      throw new UnreadableBackupException.MissingKey(
          name,
          "is encrypted, but no key file is given: set troupe.sharding.backup.key-file on the"
              + " node, or add --key-file to list or verify backups");
    }
    try {
      return parser.parseFrom(object, HEADER_BYTES, length);
    } catch (InvalidProtocolBufferException e) {
      throw new UnreadableBackupException(name, "is damaged: its content cannot be parsed");
    }
  }

  static void requireMagic(String name, byte[] object) throws UnreadableBackupException {
    int compared = Math.min(object.length, MAGIC.length);
    if (!Arrays.equals(object, 0, compared, MAGIC, 0, compared)) {
      throw new UnreadableBackupException(name, "is damaged, or was not written by Troupe");
    }
  }

  static void requireKnown(String name, int version) throws UnreadableBackupException {
    if (version < FIRST_VERSION || version > VERSION) {
      throw new UnreadableBackupException(
          name,
          "has format "
              + version
              + ", but this release reads formats "
              + FIRST_VERSION
              + " to "
              + VERSION
              + ": use the release of Troupe that wrote it, or a later one");
    }
  }

  static int versionIn(byte[] header) {
    return ByteBuffer.wrap(header).getInt(MAGIC.length);
  }

  static int lengthIn(byte[] header) {
    return ByteBuffer.wrap(header).getInt(MAGIC.length + Integer.BYTES);
  }

  /** Returns the checksum at the end of an object. */
  static int checksum(byte[] object) {
    return ByteBuffer.wrap(object).getInt(object.length - Integer.BYTES);
  }

  private static int computeChecksum(byte[] object, int contentLength) {
    CRC32C crc = new CRC32C();
    crc.update(object, 0, HEADER_BYTES + contentLength);
    return (int) crc.getValue();
  }
}
