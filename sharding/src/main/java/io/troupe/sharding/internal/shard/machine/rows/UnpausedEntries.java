package io.troupe.sharding.internal.shard.machine.rows;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import troupe.shaded.protobuf.ByteString;

/**
 * The first entries of a {@link TimeIndex} that are not paused calls, for health. It reads past the
 * paused calls once, and keeps none of them. It is only in memory.
 */
final class UnpausedEntries {
  private static final int MAX_KNOWN = 256;
  private static final int ENTRIES_IN_READ = 256;

  /** Bounds the time of one look. The look after the next change of the rows reads on. */
  private static final int MAX_READS = 64;

  private final TimeIndex index;
  private final Predicate<ByteString> isPaused;

  /** Has all such entries before {@link #unread}. */
  private final NavigableMap<DuePlace, ByteString> known = new TreeMap<>();

  private DuePlace unread = DuePlace.BEFORE_ALL;

  UnpausedEntries(TimeIndex index, Predicate<ByteString> isPaused) {
    this.index = index;
    this.isPaused = isPaused;
  }

  /** Takes an entry that is no paused call, and has entered the index. */
  void add(DuePlace place, ByteString entry) {
    if (place.isBefore(unread)) {
      known.put(place, entry);
      if (known.size() > MAX_KNOWN) {
        unread = known.pollLastEntry().getKey();
      }
    }
  }

  void remove(DuePlace place) {
    known.remove(place);
  }

  /** Does the same as {@link TimeIndex#after}, but may miss what is behind many paused calls. */
  Optional<Map.Entry<DuePlace, ByteString>> after(DuePlace place) {
    for (int i = 0; i < MAX_READS && known.higherKey(place) == null && hasUnread(); i++) {
      Map<DuePlace, ByteString> read = new LinkedHashMap<>();
      unread =
          index.scan(
              unread, (at, entry) -> read.size() < ENTRIES_IN_READ && read.put(at, entry) == null);
      read.values().removeIf(isPaused);
      known.putAll(read);
    }
    return Optional.ofNullable(known.higherEntry(place));
  }

  private boolean hasUnread() {
    return unread.isBefore(DuePlace.AFTER_ALL);
  }
}
