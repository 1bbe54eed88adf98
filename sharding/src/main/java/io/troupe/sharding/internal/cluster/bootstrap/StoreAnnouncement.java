package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.sharding.internal.cluster.ring.KnownStore;
import java.util.Optional;

/**
 * The store of a node, as its hellos tell it.
 *
 * @param foundedMillis 0 if the node knows no store
 * @param isRestored whether that store was restored
 * @param evidence only in a refusal: what the store knows of the node that is turned away
 */
record StoreAnnouncement(long foundedMillis, boolean isRestored, Optional<KnownStore> evidence) {
  StoreAnnouncement(long foundedMillis, boolean isRestored) {
    this(foundedMillis, isRestored, Optional.empty());
  }

  boolean hasStore() {
    return foundedMillis != 0;
  }

  String toText() {
    return foundedMillis + " " + isRestored + evidence.map(it -> " " + it.toText()).orElse("");
  }

  /** Returns empty for a text that is empty or malformed. */
  static Optional<StoreAnnouncement> parse(String text) {
    String[] parts = text.split(" ", 3);
    try {
      return parts.length < 2
          ? Optional.empty()
          : Optional.of(
              new StoreAnnouncement(
                  Long.parseLong(parts[0]),
                  Boolean.parseBoolean(parts[1]),
                  parts.length < 3 ? Optional.empty() : KnownStore.parse(parts[2])));
    } catch (NumberFormatException malformed) {
      return Optional.empty();
    }
  }
}
