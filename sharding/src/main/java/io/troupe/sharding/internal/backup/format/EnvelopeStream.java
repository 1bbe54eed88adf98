package io.troupe.sharding.internal.backup.format;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The content of an {@link ObjectFraming} as a stream, which is checked at its end. It repeats its
 * first failure, because Tink hides the failures of a stream that it reads. Not thread-safe.
 */
final class EnvelopeStream extends InputStream {
  private final String name;
  private final CheckedInputStream object;
  private long contentLeft;
  private boolean hasEnded;
  private @Nullable IOException failure;

  EnvelopeStream(String name, InputStream object) {
    this.name = name;
    this.object = new CheckedInputStream(object, new CRC32C());
  }

  /** Returns the version. Call it once, before all else. */
  int readHeader() throws IOException {
    byte[] header = object.readNBytes(ObjectFraming.HEADER_BYTES);
    ObjectFraming.requireMagic(name, header);
    if (header.length < ObjectFraming.HEADER_BYTES) {
      throw truncated();
    }
    contentLeft = Integer.toUnsignedLong(ObjectFraming.lengthIn(header));
    return ObjectFraming.versionIn(header);
  }

  /** Reads the rest. Fails if the target has failed, or the object was damaged by accident. */
  void requireIntact() throws IOException {
    transferTo(OutputStream.nullOutputStream());
  }

  @Override
  public int read() throws IOException {
    byte[] one = readNBytes(1);
    return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (failure != null) {
      throw failure;
    }
    try {
      if (contentLeft == 0) {
        readEnd();
        return -1;
      }
      int count = object.read(into, offset, (int) Math.min(length, contentLeft));
      if (count < 0) {
        throw truncated();
      }
      contentLeft -= count;
      return count;
    } catch (IOException e) {
      failure = e;
      throw e;
    }
  }

  private void readEnd() throws IOException {
    if (!hasEnded) {
      hasEnded = true;
      int checksum = (int) object.getChecksum().getValue();
      byte[] end = object.readNBytes(Integer.BYTES + 1);
      if (end.length < Integer.BYTES) {
        throw truncated();
      } else if (end.length > Integer.BYTES || ObjectFraming.checksum(end) != checksum) {
        throw new UnreadableBackupException(name, "is damaged: its checksum is wrong");
      }
    }
  }

  private UnreadableBackupException truncated() {
    return new UnreadableBackupException(name, "is truncated");
  }

  @Override
  public void close() throws IOException {
    object.close();
  }
}
