package io.troupe.persistence.upgrade;

import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.database.StoredEntries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Puts the values back in their places that earlier releases kept behind all other keys of their
 * shard. A key is the shard's number (4), a kind (1), and more. Such a value has left a {@link
 * #MARK} under its key.
 */
final class LargeValues implements StoredEntries {
  private static final ByteBuffer MARK =
      ByteBuffer.wrap(HexFormat.of().parseHex("ff7a1c93e5b04d68a2c7f1593b8e06d401"));

  private static final int KIND_AT = Integer.BYTES;

  /** The kind of the keys that list the large values. */
  private static final byte LISTED = (byte) 0xF0;

  /** The kind of the three keys of each value. The key of the value itself ends with a 1. */
  private static final byte CONTENT = (byte) 0xF1;

  /** The kind of the key without which a shard counts as empty. */
  private static final byte APPLIED = 'a';

  private final Path files;
  private final StoredEntries stored;

  LargeValues(Path files, StoredEntries stored) {
    this.files = files;
    this.stored = stored;
  }

  @Override
  public boolean read(byte[] prefix, BiConsumer<byte[], byte[]> consumer) throws IOException {
    try {
      return stored.read(
          prefix,
          (key, value) -> {
            try {
              inPlace(key, value).ifPresent(found -> consumer.accept(key, found));
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  @Override
  public Optional<byte[]> get(byte[] key) throws IOException {
    Optional<byte[]> value = stored.get(key);
    return value.isPresent() ? inPlace(key, value.get()) : value;
  }

  private Optional<byte[]> inPlace(byte[] key, byte[] value) throws IOException {
    if (key.length <= KIND_AT || key[0] < 0) {
      return Optional.of(value);
    } else if (key[KIND_AT] == LISTED || key[KIND_AT] == CONTENT) {
      return Optional.empty();
    } else if (value.length > 2 * MARK.capacity() || !CheckedValue.open(key, value).equals(MARK)) {
      return Optional.of(value);
    }
    byte[] contentKey =
        under(CONTENT, key, key.length + 2)
            .put(key, KIND_AT, key.length - KIND_AT)
            .put((byte) 1)
            .array();
    Optional<byte[]> content = stored.get(contentKey);
    // A replacement of the shard that was interrupted has left marks without values.
    if (content.isEmpty() && stored.get(under(APPLIED, key, KIND_AT + 1).array()).isPresent()) {
      throw JournalDamage.in(files, "a large value is missing");
    }
    return content.map(apart -> {
      ByteBuffer large = CheckedValue.open(contentKey, apart);
      return CheckedValue.seal(key, CheckedValue.head(0, large.remaining()).put(large));
    });
  }

  private static ByteBuffer under(byte kind, byte[] key, int bytes) {
    return ByteBuffer.allocate(bytes).put(key, 0, KIND_AT).put(kind);
  }

  @Override
  public void close() {
    stored.close();
  }
}
