package io.troupe.sharding.internal.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.spi.BackupTarget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts each object of another target, and reads no object that is not encrypted unless it is
 * told to trust those. An object is bound to its name. Listings have the sizes before encryption.
 *
 * <p>A stream fails with an {@link UnreadableBackupException} if its object is at fault. It gives
 * only authentic bytes, but only its end shows that the object is whole.
 */
final class EncryptedTarget implements BackupTarget {
  private static final int KEY_ID_BYTES = Integer.BYTES;

  private final BackupTarget target;
  private final KeyFile keys;
  private final boolean trustsClear;

  /**
   * Arrays are used again, for the reason that {@link BackupWriter} gives. One for each upload at
   * once.
   */
  private final Queue<Buffer> unused = new ConcurrentLinkedQueue<>();

  private static final class Buffer extends ByteArrayOutputStream {
    private byte[] array() {
      return buf;
    }
  }

  EncryptedTarget(BackupTarget target, KeyFile keys) {
    this(target, keys, /* trustsClear= */ false);
  }

  EncryptedTarget(BackupTarget target, KeyFile keys, boolean trustsClear) {
    this.target = target;
    this.keys = keys;
    this.trustsClear = trustsClear;
  }

  /** Returns the id of the key that an object names; empty if the object is clear or missing. */
  static Optional<Integer> keyOf(BackupTarget target, String name) throws IOException {
    Optional<InputStream> object = target.read(name);
    if (object.isEmpty()) {
      return Optional.empty();
    }
    try (EnvelopeStream stored = new EnvelopeStream(name, object.get())) {
      int version = stored.readHeader();
      if (version != ObjectFraming.VERSION_OF_ENCRYPTION) {
        ObjectFraming.requireKnown(name, version);
        return Optional.empty();
      }
      return Optional.of(keyIdIn(name, stored.readNBytes(KEY_ID_BYTES)));
    }
  }

  /** Returns the id of the key with which a target encrypts; empty if it does not. */
  static Optional<Integer> keyOf(BackupTarget target) {
    return target instanceof EncryptedTarget encrypted
        ? Optional.of(encrypted.keys.primaryId())
        : Optional.empty();
  }

  private static int keyIdIn(String name, byte[] id) throws UnreadableBackupException {
    if (id.length < KEY_ID_BYTES) {
      throw new UnreadableBackupException(name, "is damaged: it names no key");
    }
    return ByteBuffer.wrap(id).getInt();
  }

  private static byte[] associatedData(int keyId, String name) {
    return (Integer.toUnsignedString(keyId) + " " + name).getBytes(UTF_8);
  }

  @Override
  public boolean create(String name, byte[] content, int length) throws IOException {
    Buffer buffer = Objects.requireNonNullElseGet(unused.poll(), Buffer::new);
    try {
      return create(name, content, length, buffer);
    } finally {
      unused.add(buffer);
    }
  }

  private boolean create(String name, byte[] content, int length, Buffer buffer)
      throws IOException {
    buffer.reset();
    buffer.writeBytes(new byte[ObjectFraming.HEADER_BYTES]);
    buffer.writeBytes(ByteBuffer.allocate(KEY_ID_BYTES).putInt(keys.primaryId()).array());
    try (OutputStream out =
        keys.cipher().newEncryptingStream(buffer, associatedData(keys.primaryId(), name))) {
      out.write(content, 0, length);
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot encrypt " + name + ": " + e.getMessage(), e);
    }
    buffer.writeBytes(new byte[ObjectFraming.OWN_BYTES - ObjectFraming.HEADER_BYTES]);
    ObjectFraming.writeAround(
        buffer.array(),
        buffer.size() - ObjectFraming.OWN_BYTES,
        ObjectFraming.VERSION_OF_ENCRYPTION);
    return target.create(name, buffer.array(), buffer.size());
  }

  @Override
  public Optional<InputStream> read(String name) throws IOException {
    if (trustsClear && keyOf(target, name).isEmpty()) {
      return target.read(name);
    }
    return target.read(name).map(stored -> new Plaintext(name, new EnvelopeStream(name, stored)));
  }

  @Override
  public List<Entry> list(String prefix) throws IOException {
    return target.list(prefix).stream().map(EncryptedTarget::beforeEncryption).toList();
  }

  private static Entry beforeEncryption(Entry stored) {
    long bytes = KeyFile.plaintextBytes(stored.bytes() - ObjectFraming.OWN_BYTES - KEY_ID_BYTES);
    return new Entry(stored.name(), Math.max(0, bytes), stored.written());
  }

  @Override
  public void delete(String name) throws IOException {
    target.delete(name);
  }

  @Override
  public void close() throws IOException {
    target.close();
  }

  @Override
  public String toString() {
    return target.toString();
  }

  /** Reads nothing before it is read, as a caller may only ask whether the object exists. */
  private final class Plaintext extends InputStream {
    private final String name;
    private final EnvelopeStream stored;
    private @Nullable InputStream decrypted;

    private Plaintext(String name, EnvelopeStream stored) {
      this.name = name;
      this.stored = stored;
    }

    @Override
    public int read() throws IOException {
      byte[] one = readNBytes(1);
      return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (decrypted == null) {
        decrypted = begin();
      }
      try {
        return decrypted.read(into, offset, length);
      } catch (IOException notAuthentic) {
        stored.requireIntact();
        throw new UnreadableBackupException(
            name,
            "is not authentic: it was altered, cut or swapped, or "
                + keys
                + " has another key under the same id");
      }
    }

    private InputStream begin() throws IOException {
      int version = stored.readHeader();
      byte[] id = stored.readNBytes(KEY_ID_BYTES);
      if (version != ObjectFraming.VERSION_OF_ENCRYPTION) {
        stored.requireIntact();
        ObjectFraming.requireKnown(name, version);
        throw new UnreadableBackupException.NotEncrypted(name);
      }
      int keyId = keyIdIn(name, id);
      if (!keys.has(keyId)) {
        stored.requireIntact();
        throw new UnreadableBackupException.MissingKey(
            name,
            "is encrypted with key %s, which %s lacks: give the file that has this key"
                .formatted(Integer.toUnsignedString(keyId), keys));
      }
      try {
        return keys.cipher().newDecryptingStream(stored, associatedData(keyId, name));
      } catch (GeneralSecurityException e) {
        throw new IOException("this JVM cannot decrypt: " + e.getMessage(), e);
      }
    }

    @Override
    public void close() throws IOException {
      stored.close();
    }
  }
}
