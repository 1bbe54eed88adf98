package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Gives out the entries under a prefix in steps, to one who deletes them. It remembers how far the
 * last prefix is empty, so that no step passes over the keys that earlier steps have deleted.
 */
final class Sweep {
  private static final int ROWS_IN_STEP = 1_000;
  private static final int BYTES_IN_STEP = 1 << 20;

  private final Overlay overlay;

  /** No key with the prefix comes before {@link #from}. */
  private byte[] prefix = {};

  private byte[] from = {};

  Sweep(Overlay overlay) {
    this.overlay = overlay;
  }

  /** Forgets everything, because the state is replaced. */
  void reset() {
    prefix = new byte[0];
    from = prefix;
  }

  /** Notes a key that is stored. */
  void added(byte[] key) {
    if (prefix.length > 0 && ShardKeys.hasPrefix(key, prefix)) {
      reset();
    }
  }

  /** Returns the first few entries, all of which the caller must delete. */
  List<Map.Entry<byte[], ByteBuffer>> next(byte[] wanted) {
    List<Map.Entry<byte[], ByteBuffer>> found = new ArrayList<>();
    long[] bytes = {0};
    overlay.scan(
        startOf(wanted),
        wanted,
        (key, value) -> {
          found.add(Map.entry(key, value));
          bytes[0] += key.length + value.remaining();
          return found.size() < overlay.limit(ROWS_IN_STEP) && bytes[0] < BYTES_IN_STEP;
        });
    if (!found.isEmpty()) {
      prefix = wanted;
      from = found.get(found.size() - 1).getKey();
    }
    return found;
  }

  boolean hasAny(byte[] wanted) {
    return overlay.firstKey(startOf(wanted), wanted).isPresent();
  }

  private byte[] startOf(byte[] wanted) {
    return Arrays.equals(wanted, prefix) ? from : wanted;
  }
}
