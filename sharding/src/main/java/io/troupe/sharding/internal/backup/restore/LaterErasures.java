package io.troupe.sharding.internal.backup.restore;

import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.backup.format.UnreadableBackupException;
import io.troupe.sharding.internal.proto.backup.Erased;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.cut.CutPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import troupe.shaded.protobuf.ByteString;

/**
 * The ids that a store has erased after one of its backups, as far as its later backups in the same
 * target tell (I112). Holds their hashes in memory.
 */
public final class LaterErasures {

  public static final LaterErasures NONE = new LaterErasures(Set.of(), List.of());

  private final Set<ByteString> hashes;
  private final List<String> unreadable;

  private LaterErasures(Set<ByteString> hashes, List<String> unreadable) {
    this.hashes = hashes;
    this.unreadable = unreadable;
  }

  /** Reads only the pieces with erasures. Passes over damage, which may be the restore's reason. */
  public static LaterErasures after(Manifest backup, Catalog catalog) throws IOException {
    List<String> unreadable = new ArrayList<>();
    Set<ByteString> hashes = new HashSet<>();
    for (Manifest later : catalog.laterOfStore(backup, unreadable::add)) {
      try {
        hashes.addAll(erasedAfter(backup, later, catalog));
      } catch (UnreadableBackupException damaged) {
        unreadable.add(String.valueOf(damaged.getMessage()));
      }
    }
    return new LaterErasures(hashes, unreadable);
  }

  private static Set<ByteString> erasedAfter(Manifest backup, Manifest later, Catalog catalog)
      throws IOException {
    List<Long> generations =
        Manifests.position(backup.getMoment())
            .map(CutPosition::getGenerationsList)
            .orElse(List.of());
    Set<ByteString> hashes = new HashSet<>();
    for (Erased erased : catalog.erasures(later)) {
      if (later.getNumber() > 0
          || (erased.getShard() < generations.size()
              && erased.getGeneration() >= generations.get(erased.getShard()))) {
        hashes.add(erased.getHash());
      }
    }
    if (!hashes.isEmpty()
        && later.getNumber() > 0
        && catalog.parentOf(later).getMoment().getMillis() < backup.getMoment().getMillis()) {
      // Where chains overlap, an increment also has erasures from before the backup.
      for (Manifest earlier : catalog.chainTo(backup)) {
        catalog.erasures(earlier).forEach(erased -> hashes.remove(erased.getHash()));
      }
    }
    return hashes;
  }

  /** Returns why a later backup could not be read; empty if all could. */
  Optional<String> whyIncomplete() {
    return unreadable.stream().findFirst();
  }

  boolean isEmpty() {
    return hashes.isEmpty();
  }

  boolean includes(ByteString hash) {
    return hashes.contains(hash);
  }
}
