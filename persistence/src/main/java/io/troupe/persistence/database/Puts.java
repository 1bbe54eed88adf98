package io.troupe.persistence.database;

import io.troupe.persistence.Varints;
import io.troupe.persistence.engine.Leveldb;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Changes that become durable together or not at all. */
public final class Puts {
  /** About how many bytes LevelDB adds to a key and its value. */
  private static final int ENTRY_BYTES = 8;

  private static final byte[] DELETE = new byte[0];
  private static final byte[] NOTHING = new byte[0];

  /** The arrays of a change: the key, and its value in two parts. The second is often empty. */
  private static final int PARTS = 3;

  private static final byte[] DELETE_TAG = {0};
  private static final byte[] PUT_TAG = {1};

  /** Most writes have one event. */
  private byte[][] parts = new byte[PARTS][];

  private int size;
  private long bytes;
  private long logBytes;

  public Puts put(byte[] key, byte[] value) {
    return put(key, value, NOTHING);
  }

  /** Puts a value that is in two arrays. */
  public Puts put(byte[] key, byte[] begin, byte[] rest) {
    int last = size++;
    if (size * PARTS > parts.length) {
      parts = Arrays.copyOf(parts, 2 * parts.length);
    }
    parts[last * PARTS] = key;
    parts[last * PARTS + 1] = begin;
    parts[last * PARTS + 2] = rest;
    bytes += key.length + valueBytes(last) + ENTRY_BYTES;
    logBytes += logBytes(last);
    return this;
  }

  private static int sizedBytes(int bytes) {
    return Varints.bytes(bytes) + bytes;
  }

  /** Puts some numbers, as {@link CheckedValue} has them. */
  public Puts putNumbers(byte[] key, long... numbers) {
    return put(key, CheckedValue.ofNumbers(key, numbers));
  }

  /** Puts a text, as {@link CheckedValue} has it. */
  public Puts putText(byte[] key, String text) {
    return put(key, CheckedValue.ofText(key, text));
  }

  public Puts delete(byte[] key) {
    return put(key, DELETE);
  }

  public int size() {
    return size;
  }

  public long bytes() {
    return bytes;
  }

  /** Returns how many bytes {@link #writeTo} writes. */
  public long logBytes() {
    return logBytes;
  }

  /** Returns how many bytes of them are the change at an index. */
  long logBytes(int index) {
    return 1L
        + sizedBytes(key(index).length)
        + (deletes(index) ? 0 : sizedBytes(valueBytes(index)));
  }

  byte[] key(int index) {
    return parts[index * PARTS];
  }

  private byte[] begin(int index) {
    return parts[index * PARTS + 1];
  }

  private byte[] rest(int index) {
    return parts[index * PARTS + 2];
  }

  /** Returns the size of a key's new value; 0 if the change deletes it. */
  int valueBytes(int index) {
    return begin(index).length + rest(index).length;
  }

  @SuppressWarnings("ReferenceEquality") // an empty value is no deletion
  boolean deletes(int index) {
    return begin(index) == DELETE;
  }

  /** Passes the new values of some keys to the consumer, each with its key. */
  public void forEachValue(Predicate<byte[]> keys, BiConsumer<byte[], byte[]> consumer) {
    for (int i = 0; i < size; i++) {
      if (!deletes(i) && keys.test(key(i))) {
        consumer.accept(key(i), CheckedValue.join(begin(i), rest(i)));
      }
    }
  }

  void addTo(Leveldb.Batch batch) {
    for (int i = 0; i < size; i++) {
      if (deletes(i)) {
        batch.delete(key(i));
      } else {
        batch.put(key(i), CheckedValue.join(begin(i), rest(i)));
      }
    }
  }

  /** Writes the changes as LevelDB has them in its log. */
  public void writeTo(LogWriter log) throws IOException {
    for (int i = 0; i < size; i++) {
      boolean deletes = deletes(i);
      log.write(deletes ? DELETE_TAG : PUT_TAG);
      log.writeSized(key(i), NOTHING);
      if (!deletes) {
        log.writeSized(begin(i), rest(i));
      }
    }
  }

  /** Reads as many changes as {@link #writeTo} has written. */
  public static Puts read(ByteBuffer in, int changes) {
    Puts puts = new Puts();
    for (int i = 0; i < changes; i++) {
      boolean deletes = in.get() == DELETE_TAG[0];
      byte[] key = Varints.getSized(in);
      puts.put(key, deletes ? DELETE : Varints.getSized(in));
    }
    return puts;
  }
}
