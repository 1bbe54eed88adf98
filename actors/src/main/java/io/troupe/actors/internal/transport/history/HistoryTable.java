package io.troupe.actors.internal.transport.history;

import io.troupe.actors.internal.wire.HistoryNews;
import io.troupe.actors.internal.wire.RunHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * One history for each data directory that a node has heard of, its own too, in the order in which
 * they became news. Not thread-safe.
 */
final class HistoryTable {
  /** Beyond so many, the directory whose last start is longest ago is forgotten. */
  static final int MAX_DIRECTORIES = 1_024;

  private record Entry(RunHistory history, long edition) {}

  private final Map<UUID, Entry> entries = new LinkedHashMap<>();
  private RunHistory own;
  private long edition;

  HistoryTable(RunHistory own) {
    this.own = own;
    entries.put(own.directory(), new Entry(own, ++edition));
  }

  RunHistory own() {
    return own;
  }

  long edition() {
    return edition;
  }

  Optional<RunHistory> get(UUID directory) {
    return Optional.ofNullable(entries.get(directory)).map(Entry::history);
  }

  List<RunHistory> all() {
    return entries.values().stream().map(Entry::history).toList();
  }

  /** Returns the own history, and those of the latest starts, as many as fit into a hello. */
  List<RunHistory> forHello() {
    List<RunHistory> told = new ArrayList<>(List.of(own));
    int bytes = own.encodedBytesAtMost();
    for (RunHistory history :
        all().stream()
            .filter(it -> !it.equals(own))
            .sorted(Comparator.comparingLong(RunHistory::incarnation).reversed())
            .toList()) {
      bytes += history.encodedBytesAtMost();
      if (bytes <= HistoryNews.MAX_BYTES) {
        told.add(history);
      }
    }
    return told;
  }

  /** Returns whether the table has changed. */
  boolean put(RunHistory history) {
    UUID directory = history.directory();
    Entry known = entries.get(directory);
    if (known == null ? !makeRoomFor(history) : known.history().equals(history)) {
      return false;
    } else if (known != null && hasOnlyCounted(known.history(), history)) {
      entries.put(directory, new Entry(history, known.edition()));
    } else {
      entries.remove(directory);
      entries.put(directory, new Entry(history, ++edition));
    }
    own = Objects.requireNonNull(entries.get(own.directory())).history();
    return true;
  }

  /** A count grows each second, and each peer hears that from the node itself. */
  private static boolean hasOnlyCounted(RunHistory before, RunHistory after) {
    return before.count() > 0 && before.withCount(after.count()).equals(after);
  }

  private boolean makeRoomFor(RunHistory history) {
    if (entries.size() >= MAX_DIRECTORIES) {
      all().stream()
          .filter(it -> !it.equals(own) && it.incarnation() < history.incarnation())
          .min(Comparator.comparingLong(RunHistory::incarnation))
          .ifPresent(oldest -> entries.remove(oldest.directory()));
    }
    return entries.size() < MAX_DIRECTORIES;
  }

  /** Returns the changes that a peer has not confirmed, as many as fit into an envelope. */
  HistoryNews newsFor(Exchange peer) {
    // A peer may still be confirming an edition of this node's last run.
    long after = peer.confirmed > edition ? 0 : peer.confirmed;
    List<RunHistory> news = new ArrayList<>();
    long upTo = after;
    if (after < edition) {
      int bytes = 0;
      for (Entry entry : entries.values()) {
        bytes += entry.edition() > after ? entry.history().encodedBytesAtMost() : 0;
        if (entry.edition() > after && bytes <= HistoryNews.MAX_BYTES) {
          news.add(entry.history());
          upTo = entry.edition();
        }
      }
    }
    return new HistoryNews(edition, peer.heard, own.count(), after, upTo, news);
  }
}
