package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.OrderedTasks;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.RefusedIdException;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes durable states to a database to which an old cluster may write, too. The store keeps no
 * earlier revisions, so a row alone does not tell who has written it. Therefore the fingerprints of
 * some states are stored before the states are written, and any later copy knows these rows (I92).
 * Thread-safe; all methods block.
 */
public final class AnnouncedStates {
  /** The most states that are announced at once. */
  public static final int MAX_STATES = 500;

  private static final int MAX_BYTES = 4 << 20;

  /** Keeps the fingerprints. */
  public interface Announcer {
    /**
     * Checks all new rows with {@link #requireOwn}, and stores fingerprints.
     *
     * @return the offset of the last row that is checked
     */
    long announce(List<Long> fingerprints);
  }

  private final PluginDestination plugins;
  private final StoreRecords store;

  /** Those of the states that this object has written last; null before the first. */
  private volatile @Nullable Set<Long> written;

  public AnnouncedStates(PluginDestination plugins, StoreRecords store) {
    this.plugins = plugins;
    this.store = store;
  }

  /**
   * Refuses the id of a new row, unless a copy has written the row.
   *
   * @param row has the revision and the timestamp
   * @param offset the row has no later one
   */
  public void requireOwn(String id, StateRecord row, Set<Long> announced, long offset) {
    long fingerprint = fingerprintOf(id, row);
    Set<Long> last = written;
    if (last != null && last.contains(fingerprint)) {
      return;
    }
    Optional<StateRecord> ours = store.state(id);
    // A plugin may take each revision only after the one before it, and a copy may have ended
    // there.
    boolean mayBeHalfWritten = last == null && !writesTable() && ours.isPresent();
    if (!announced.contains(fingerprint) && !mayBeHalfWritten) {
      throw new RefusedIdException(
          "another writer has stored its revision %d in the database".formatted(row.getRevision()));
    }
    ours.ifPresent(state -> states().check(id, state));
    // A deletion leaves no row, so nothing keeps a late write of an earlier copy from undoing it.
    ours.filter(state -> !state.hasState())
        .ifPresent(deleted -> states().saveUnlessChanged(id, deleted, offset));
  }

  /** A plugin sets a timestamp of its own. */
  private long fingerprintOf(String id, StateRecord state) {
    String text = state.getRevision() + " " + (writesTable() ? state.getTimestamp() : 0) + " " + id;
    return IdHashes.of(text).asReadOnlyByteBuffer().getLong();
  }

  private boolean writesTable() {
    return states() instanceof TableStates;
  }

  private Targets.States states() {
    return plugins.states().orElseThrow();
  }

  /** The destination of one copy. It writes the durable states, and leaves all else to another. */
  public final class Batches implements Destination {
    private final Destination others;
    private final Refusals refusals;
    private final Announcer announcer;
    private final Map<String, StateRecord> waiting = new LinkedHashMap<>();
    private long waitingBytes;

    public Batches(Destination others, Refusals refusals, Announcer announcer) {
      this.others = others;
      this.refusals = refusals;
      this.announcer = announcer;
    }

    @Override
    public boolean takes(BackupRecord record) {
      return others.takes(record);
    }

    @Override
    public long check(Entity entity) {
      return others.check(entity);
    }

    @Override
    public Appender appender(OrderedTasks tasks, Refusals refusedIds, Written counts) {
      return others.appender(tasks, refusedIds, counts);
    }

    @Override
    public void finish(Entity entity, Written counts) {
      Optional<StateRecord> state = entity.state();
      entity.staged().clearOthers();
      others.finish(entity, counts);
      state.ifPresent(it -> add(entity.id(), it));
    }

    private synchronized void add(String id, StateRecord state) {
      waiting.put(id, state);
      waitingBytes += state.getSerializedSize();
      if (waiting.size() == MAX_STATES || waitingBytes > MAX_BYTES) {
        flush();
      }
    }

    /** Writes the states that wait. Call it after the copy. */
    public synchronized void flush() {
      Map<String, StateRecord> batch = Map.copyOf(waiting);
      waiting.clear();
      waitingBytes = 0;
      if (batch.isEmpty()) {
        return;
      }
      List<Long> fingerprints =
          batch.entrySet().stream().map(it -> fingerprintOf(it.getKey(), it.getValue())).toList();
      long checked = announcer.announce(fingerprints);
      written = Set.copyOf(fingerprints);
      try (OrderedTasks tasks = OrderedTasks.unpaced()) {
        batch.forEach((id, state) ->
            tasks.add(
                List.of(), 0, () -> refusals.unlessRefused(id, () -> save(id, state, checked))));
        tasks.awaitAll();
      }
    }

    private void save(String id, StateRecord state, long checked) {
      plugins.call(
          id,
          again -> {
            states().saveUnlessChanged(id, state, checked);
            return true;
          });
    }
  }
}
