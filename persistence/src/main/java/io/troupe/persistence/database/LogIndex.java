package io.troupe.persistence.database;

import java.util.Arrays;

/**
 * The index of one file of the commit log: each entry's key, and where its value stands. Entries
 * are numbered from 0 in the order in which they were added.
 *
 * <p>An entry is no object, so that a garbage collection has nothing to trace or to copy for it. It
 * takes its key and five numbers in two arrays. Two of the numbers link a search tree, a treap,
 * which orders by keys as unsigned bytes, and the entries of one key from the newest to the oldest.
 *
 * <p>Threads: any.
 */
final class LogIndex {
  /** Stands for no entry. */
  static final int NONE = -1;

  private static final int KEY_END = 0;
  private static final int VALUE_AT = 1;
  private static final int VALUE_BYTES = 2;
  private static final int LEFT = 3;
  private static final int RIGHT = 4;
  private static final int FIELDS = 5;

  private byte[] keys = {};
  private int[] fields = {};
  private int size;
  private int root = NONE;

  synchronized void add(byte[] key, int valueAt, int valueBytes) {
    int entry = size++;
    int keyAt = keyAt(entry);
    if (keyAt + key.length > keys.length) {
      keys = Arrays.copyOf(keys, withRoom(keyAt + key.length));
    }
    if (size * FIELDS > fields.length) {
      fields = Arrays.copyOf(fields, withRoom(size * FIELDS));
    }
    System.arraycopy(key, 0, keys, keyAt, key.length);
    set(entry, KEY_END, keyAt + key.length);
    set(entry, VALUE_AT, valueAt);
    set(entry, VALUE_BYTES, valueBytes);
    set(entry, LEFT, NONE);
    set(entry, RIGHT, NONE);
    root = insert(root, entry, key);
  }

  private static int withRoom(int length) {
    return length + Math.max(256, length / 4);
  }

  /** Puts the newest entry into a subtree, and returns the subtree's new root. */
  private int insert(int top, int entry, byte[] key) {
    if (top == NONE) {
      return entry;
    }
    int side = compare(top, key) >= 0 ? LEFT : RIGHT;
    int child = insert(get(top, side), entry, key);
    if (priority(child) <= priority(top)) {
      set(top, side, child);
      return top;
    }
    int otherSide = side == LEFT ? RIGHT : LEFT;
    set(top, side, get(child, otherSide));
    set(child, otherSide, top);
    return child;
  }

  /** Returns a hash, which keeps the tree shallow in whichever order the keys come. */
  private static int priority(int entry) {
    int mixed = (entry ^ (entry >>> 16)) * 0x85ebca6b;
    mixed = (mixed ^ (mixed >>> 13)) * 0xc2b2ae35;
    return mixed ^ (mixed >>> 16);
  }

  /**
   * Returns the newest entry of the first key at or after {@code key}, or {@link #NONE}.
   *
   * @param newest later entries do not count
   */
  synchronized int atOrAfter(byte[] key, int newest) {
    return notNewer(ceiling(key, newest), newest);
  }

  /** Does the same for the first key after {@code key}. */
  synchronized int after(byte[] key, int newest) {
    return notNewer(ceiling(key, NONE), newest);
  }

  private int notNewer(int first, int newest) {
    int entry = first;
    while (entry != NONE && entry > newest) {
      entry = ceiling(key(entry), newest);
    }
    return entry;
  }

  /** Returns the first entry that has a greater key, or this key and no greater number. */
  private int ceiling(byte[] key, int newest) {
    int found = NONE;
    for (int entry = root; entry != NONE; ) {
      int order = compare(entry, key);
      if (order > 0 || (order == 0 && entry <= newest)) {
        found = entry;
        entry = get(entry, LEFT);
      } else {
        entry = get(entry, RIGHT);
      }
    }
    return found;
  }

  synchronized int size() {
    return size;
  }

  synchronized byte[] key(int entry) {
    return Arrays.copyOfRange(keys, keyAt(entry), get(entry, KEY_END));
  }

  synchronized int valueAt(int entry) {
    return get(entry, VALUE_AT);
  }

  synchronized int valueBytes(int entry) {
    return get(entry, VALUE_BYTES);
  }

  /** Removes all entries, and frees their memory. */
  synchronized void clear() {
    keys = new byte[0];
    fields = new int[0];
    size = 0;
    root = NONE;
  }

  private int compare(int entry, byte[] key) {
    return Arrays.compareUnsigned(keys, keyAt(entry), get(entry, KEY_END), key, 0, key.length);
  }

  private int keyAt(int entry) {
    return entry == 0 ? 0 : get(entry - 1, KEY_END);
  }

  private int get(int entry, int field) {
    return fields[entry * FIELDS + field];
  }

  private void set(int entry, int field, int value) {
    fields[entry * FIELDS + field] = value;
  }
}
