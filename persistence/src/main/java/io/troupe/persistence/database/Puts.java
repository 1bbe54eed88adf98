package io.troupe.persistence.database;

import io.troupe.persistence.Varints;
import io.troupe.persistence.engine.Leveldb;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Changes that become durable together or not at all. */
public final class Puts {
  /** About how many bytes LevelDB adds to a key and its value. */
  private static final int ENTRY_BYTES = 8;

  private static final byte[] DELETE = new byte[0];
  private static final byte[] NOTHING = new byte[0];

  /** Most writes have one event. */
  private static final int USUAL_ENTRIES = 2;

  private static final byte[] DELETE_TAG = {0};
  private static final byte[] PUT_TAG = {1};

  private final List<byte[]> keys = new ArrayList<>(USUAL_ENTRIES);
  private final List<byte[]> values = new ArrayList<>(USUAL_ENTRIES);

  /** The second part of each value; empty unless it is in two arrays. */
  private final List<byte[]> rests = new ArrayList<>(USUAL_ENTRIES);

  private long bytes;
  private long logBytes;

  public Puts put(byte[] key, byte[] value) {
    return put(key, value, NOTHING);
  }

  /** Puts a value that is in two arrays. */
  public Puts put(byte[] key, byte[] begin, byte[] rest) {
    keys.add(key);
    values.add(begin);
    rests.add(rest);
    int last = keys.size() - 1;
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
    return keys.size();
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
        + sizedBytes(keys.get(index).length)
        + (deletes(index) ? 0 : sizedBytes(valueBytes(index)));
  }

  byte[] key(int index) {
    return keys.get(index);
  }

  /** Returns the size of a key's new value; 0 if the change deletes it. */
  int valueBytes(int index) {
    return values.get(index).length + rests.get(index).length;
  }

  /** Returns the flags of a key's new value, as {@link CheckedValue} has them. */
  int flags(int index) {
    return CheckedValue.flags(values.get(index));
  }

  @SuppressWarnings("ReferenceEquality") // an empty value is no deletion
  boolean deletes(int index) {
    return values.get(index) == DELETE;
  }

  void addTo(Leveldb.Batch batch) {
    for (int i = 0; i < keys.size(); i++) {
      if (deletes(i)) {
        batch.delete(keys.get(i));
      } else {
        batch.put(keys.get(i), CheckedValue.join(values.get(i), rests.get(i)));
      }
    }
  }

  /** Writes the changes as LevelDB has them in its log. */
  public void writeTo(LogWriter log) throws IOException {
    for (int i = 0; i < keys.size(); i++) {
      boolean deletes = deletes(i);
      log.write(deletes ? DELETE_TAG : PUT_TAG);
      log.writeSized(keys.get(i), NOTHING);
      if (!deletes) {
        log.writeSized(values.get(i), rests.get(i));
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
