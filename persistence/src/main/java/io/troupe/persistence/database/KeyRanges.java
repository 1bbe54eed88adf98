package io.troupe.persistence.database;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * A bounded set of key ranges. Ranges that overlap are merged. At the bound, the two that are
 * closest are merged, so the set may cover more keys than were added, never fewer. Not thread-safe.
 */
public final class KeyRanges {
  static final int MAX_RANGES = 256;

  private final List<Range> sorted = new ArrayList<>();

  /** The keys from one to another, both included. */
  public static final class Range {
    public final byte[] from;
    public final byte[] to;

    public Range(byte[] from, byte[] to) {
      this.from = from;
      this.to = to;
    }

    /** Returns the keys with a prefix, of which none goes on with the byte 255. */
    public static Range ofPrefix(byte[] prefix) {
      byte[] end = Arrays.copyOf(prefix, prefix.length + 1);
      end[prefix.length] = -1;
      return new Range(prefix, end);
    }

    boolean has(byte[] key) {
      return Arrays.compareUnsigned(from, key) <= 0 && Arrays.compareUnsigned(key, to) <= 0;
    }
  }

  public void add(Range range) {
    sorted.add(range);
    sorted.sort(Comparator.comparing(each -> each.from, Arrays::compareUnsigned));
    int index = 0;
    while (index + 1 < sorted.size()) {
      if (Arrays.compareUnsigned(sorted.get(index + 1).from, sorted.get(index).to) <= 0) {
        mergeWithNext(index);
      } else {
        index++;
      }
    }
    if (sorted.size() > MAX_RANGES) {
      mergeWithNext(closestToNext());
    }
  }

  public boolean isEmpty() {
    return sorted.isEmpty();
  }

  /** Removes all ranges, and returns them in order. */
  public List<Range> takeAll() {
    List<Range> all = List.copyOf(sorted);
    sorted.clear();
    return all;
  }

  private void mergeWithNext(int index) {
    Range first = sorted.get(index);
    Range next = sorted.remove(index + 1);
    byte[] to = Arrays.compareUnsigned(first.to, next.to) < 0 ? next.to : first.to;
    sorted.set(index, new Range(first.from, to));
  }

  /** Returns the range whose end has the longest prefix in common with the start of the next. */
  private int closestToNext() {
    int closest = 0;
    int longest = -1;
    for (int index = 0; index + 1 < sorted.size(); index++) {
      int common = Arrays.mismatch(sorted.get(index).to, sorted.get(index + 1).from);
      if (common > longest) {
        closest = index;
        longest = common;
      }
    }
    return closest;
  }
}
