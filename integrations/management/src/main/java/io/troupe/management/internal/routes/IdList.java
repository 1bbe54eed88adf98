package io.troupe.management.internal.routes;

import io.troupe.management.spi.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Persistence ids for the next copy, which arrive in parts because one request cannot hold them. A
 * node runs one copy at a time, so it keeps only the list that was begun last. Thread-safe.
 */
final class IdList {
  /** The memory of an id, beside its characters. */
  private static final int BYTES_PER_ID = 48;

  private final long maxBytes;
  private String name = "";
  private List<String> ids = new ArrayList<>();
  private long bytes;

  /**
   * @param ids how many the list has now
   */
  record View(String idList, int ids) {}

  IdList(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Adds ids to the list with this name, or begins a new list. */
  synchronized View add(Optional<String> list, List<String> more) {
    if (list.isPresent()) {
      require(list.get());
    } else {
      clear();
      name = UUID.randomUUID().toString();
    }
    bytes += more.stream().mapToLong(id -> BYTES_PER_ID + id.length()).sum();
    if (bytes > maxBytes) {
      int most = ids.size();
      clear();
      throw new Problem(
              413,
              "Too many ids",
              "This node keeps about %d such ids for a copy job. For more, use CopySource.withIds in Java."
                  .formatted(most))
          .raised();
    }
    ids.addAll(more);
    return new View(name, ids.size());
  }

  /** Returns the ids of a list, and forgets the list. */
  synchronized List<String> take(String list) {
    require(list);
    List<String> all = ids;
    clear();
    return all;
  }

  private void require(String list) {
    if (!list.equals(name)) {
      throw new Problem(
              409,
              "No such list",
              "This node has no such list of ids: send the ids again. A node keeps only the newest"
                  + " list, until a copy job uses it.")
          .raised();
    }
  }

  private void clear() {
    name = "";
    ids = new ArrayList<>();
    bytes = 0;
  }
}
