package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows the newest chain of a store in one target, to find the backup on which the next increment
 * builds. A short chain is checked whole at each look. The checks of a longer chain are spread over
 * several looks, so that their average cost does not grow with the chain. Blocks. Thread-safe.
 */
public final class NewestChain {
  /** The most manifests of other nodes that one look at the target reads. */
  private static final int READ_IN_LOOK = 100;

  /** A chain of n times so many backups is listed at every nth look. */
  private static final int LISTED_IN_LOOK = 250;

  /** The first and the last backup of a chain. */
  public record Ends(Manifest full, Manifest last) {}

  private final long store;
  private final int readInLook;

  /** The manifests that have been read or written, from the full backup on. */
  private final List<Manifest> known = new ArrayList<>();

  private @Nullable Manifest last;
  private long looksSinceListing;

  /** The number of the chain that was found broken; 0 if none was. */
  private int brokenChain;

  /**
   * Knows nothing yet.
   *
   * @param store when the store was founded, in milliseconds since 1970
   */
  public NewestChain(long store) {
    this(store, READ_IN_LOOK);
  }

  private NewestChain(long store, int readInLook) {
    this.store = store;
    this.readInLook = readInLook;
  }

  /** Returns an instance for a single look, which reads all manifests of the chain. */
  public static NewestChain once(long store) {
    return new NewestChain(store, Integer.MAX_VALUE);
  }

  /**
   * Returns the chain, or empty if a full backup is needed.
   *
   * @param damage is told of an object that the chain has lost
   * @throws IOException also if a key of the chain is missing. No new chain may begin then: it
   *     would be clear, or have a key that the operator does not expect
   */
  public synchronized Optional<Ends> look(BackupTarget target, Consumer<String> damage)
      throws IOException {
    try {
      return check(target, new Catalog(target));
    } catch (UnreadableBackupException.MissingKey e) {
      last = null; // the next look checks again
      throw e;
    } catch (UnreadableBackupException e) {
      brokenChain = last == null ? 0 : last.getChain();
      last = null;
      known.clear();
      damage.accept(e.getMessage());
      return Optional.empty();
    }
  }

  /** Takes a backup that this node has stored. An increment of an earlier chain is ignored. */
  public synchronized void add(Manifest backup) {
    if (backup.getNumber() == 0) {
      known.clear();
      brokenChain = 0;
    } else if (last == null || last.getChain() != backup.getChain()) {
      return;
    }
    last = backup;
    if (known.size() == backup.getNumber()) {
      known.add(backup);
    }
  }

  private Optional<Ends> check(BackupTarget target, Catalog catalog) throws IOException {
    if (last == null || !isNewest(catalog, last)) {
      last = findNewest(catalog).orElse(null);
      looksSinceListing = Integer.MAX_VALUE;
    }
    Manifest newest = last;
    if (newest == null || newest.getChain() == brokenChain) {
      return Optional.empty();
    }
    BackupId id = BackupId.of(newest);
    for (int read = 0; read < readInLook && known.size() <= id.number(); read++) {
      Manifest next = catalog.manifest(id.withNumber(known.size()));
      Catalog.requireParent(known.getLast(), next);
      known.add(next);
    }
    looksSinceListing++;
    if (looksSinceListing * LISTED_IN_LOOK > id.number()) {
      catalog.manifest(id.withNumber(0)); // the chain's oldest key may have been removed
      requireWhole(id, target.list(id.chainName() + "/"));
      looksSinceListing = 0;
    }
    return Optional.of(new Ends(known.getFirst(), newest));
  }

  private static boolean isNewest(Catalog catalog, Manifest backup) throws IOException {
    BackupId id = BackupId.of(backup);
    try {
      return !catalog.exists(id.withNumber(id.number() + 1))
          && !catalog.exists(new BackupId(id.store(), id.chain() + 1, 0))
          && catalog.manifest(id).equals(backup);
    } catch (UnreadableBackupException e) {
      return false;
    }
  }

  private Optional<Manifest> findNewest(Catalog catalog) throws IOException {
    NavigableSet<BackupId> ids = catalog.ids(BackupId.prefixOf(store));
    if (last != null && ids.ceiling(BackupId.of(last)) == null) {
      throw new UnreadableBackupException(BackupId.of(last).manifest(), "is missing");
    } else if (ids.isEmpty()) {
      return Optional.empty();
    }
    catalog.requireKeysOfChain(ids.last());
    Manifest full = catalog.manifest(ids.last().withNumber(0));
    Manifest newest = catalog.manifest(ids.last());
    if (known.isEmpty() || !known.getFirst().equals(full) || known.size() > newest.getNumber()) {
      known.clear();
      known.add(full);
    }
    return Optional.of(newest);
  }

  private void requireWhole(BackupId newest, List<BackupTarget.Entry> listing) throws IOException {
    Map<String, Long> sizes = Catalog.sizesIn(listing);
    NavigableSet<BackupId> ids = Catalog.idsIn(listing);
    ids.add(newest);
    for (int number = 0; number <= ids.last().number(); number++) {
      String name = newest.withNumber(number).manifest();
      Long size = sizes.get(name);
      if (size == null
          || (number < known.size()
              && size != (long) ObjectFraming.OWN_BYTES + known.get(number).getSerializedSize())) {
        throw lost(name);
      }
    }
    Optional<String> piece = Catalog.firstLost(known, listing);
    if (piece.isPresent()) {
      throw lost(piece.get());
    }
  }

  private static UnreadableBackupException lost(String name) {
    return new UnreadableBackupException(name, "is missing, or has another size");
  }
}
