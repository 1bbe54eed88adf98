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
final class Envelope {
  static final int VERSION = 1;
  private static final byte[] MAGIC = "TROUPEBK".getBytes(US_ASCII);
  private static final int HEADER_BYTES = MAGIC.length + 2 * Integer.BYTES;
  private static final int OWN_BYTES = HEADER_BYTES + Integer.BYTES;

  private Envelope() {}

  static byte[] wrap(MessageLite content) throws IOException {
    int length = content.getSerializedSize();
    ByteBuffer object = ByteBuffer.allocate(OWN_BYTES + length);
    object.put(MAGIC).putInt(VERSION).putInt(length);
    content.writeTo(CodedOutputStream.newInstance(object.array(), HEADER_BYTES, length));
    return object.putInt(HEADER_BYTES + length, computeChecksum(object.array())).array();
  }

  /** Checks an object, and returns its content. */
  static <M> M open(String name, byte[] object, Parser<M> parser) throws UnreadableBackupException {
    int compared = Math.min(object.length, MAGIC.length);
    if (!Arrays.equals(object, 0, compared, MAGIC, 0, compared)) {
      throw new UnreadableBackupException(name, "is damaged, or was not written by Troupe");
    }
    ByteBuffer bytes = ByteBuffer.wrap(object);
    int length = object.length - OWN_BYTES;
    if (length < 0 || length < bytes.getInt(MAGIC.length + Integer.BYTES)) {
      throw new UnreadableBackupException(name, "is truncated to " + object.length + " bytes");
    }
    if (checksum(object) != computeChecksum(object)) {
      throw new UnreadableBackupException(name, "is damaged: its checksum is wrong");
    }
    int version = bytes.getInt(MAGIC.length);
    if (version != VERSION) {
      throw new UnreadableBackupException(
          name,
          "has format "
              + version
              + ", but this release reads format "
              + VERSION
              + ": use the release of Troupe that wrote it, or a later one");
    }
    try {
      return parser.parseFrom(object, HEADER_BYTES, length);
    } catch (InvalidProtocolBufferException e) {
      throw new UnreadableBackupException(name, "is damaged: its content cannot be parsed");
    }
  }

  /** Returns the checksum at the end of an object. */
  static int checksum(byte[] object) {
    return ByteBuffer.wrap(object).getInt(object.length - Integer.BYTES);
  }

  private static int computeChecksum(byte[] object) {
    CRC32C crc = new CRC32C();
    crc.update(object, 0, object.length - Integer.BYTES);
    return (int) crc.getValue();
  }
}
