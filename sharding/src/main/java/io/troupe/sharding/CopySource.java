package io.troupe.sharding;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The plugins of Pekko Persistence from which {@link ShardingAdmin#copyFrom} reads. Each is named
 * by its id in this node's configuration. Immutable.
 *
 * <pre>{@code
 * CopySource database =
 *     CopySource.empty()
 *         .withJournal("jdbc-journal")
 *         .withSnapshotStore("jdbc-snapshot-store")
 *         .withStateStore("jdbc-durable-state-store");
 * }</pre>
 *
 * <p>The tables of {@code pekko-persistence-jdbc} say which persistence ids and tags there are.
 * Other plugins are asked through their queries, and need {@link #withTags}.
 */
public final class CopySource {
  private static final CopySource EMPTY =
      new CopySource(
          null,
          null,
          null,
          null,
          null,
          List.of(),
          /* isOnlyChanges= */ false,
          /* leavesUnlistedIds= */ false);

  private final @Nullable String journal;
  private final @Nullable String snapshotStore;
  private final @Nullable String stateStore;
  private final @Nullable String readJournal;
  private final @Nullable Set<String> tags;
  private final List<String> ids;
  private final boolean isOnlyChanges;
  private final boolean leavesUnlistedIds;

  private CopySource(
      @Nullable String journal,
      @Nullable String snapshotStore,
      @Nullable String stateStore,
      @Nullable String readJournal,
      @Nullable Set<String> tags,
      List<String> ids,
      boolean isOnlyChanges,
      boolean leavesUnlistedIds) {
    this.journal = journal;
    this.snapshotStore = snapshotStore;
    this.stateStore = stateStore;
    this.readJournal = readJournal;
    this.tags = tags;
    this.ids = ids;
    this.isOnlyChanges = isOnlyChanges;
    this.leavesUnlistedIds = leavesUnlistedIds;
  }

  /** Returns a source without plugins. It needs a journal or a state store. */
  public static CopySource empty() {
    return EMPTY;
  }

  /** Reads events from this journal, such as {@code jdbc-journal}. */
  public CopySource withJournal(String pluginId) {
    return new CopySource(
        Objects.requireNonNull(pluginId),
        snapshotStore,
        stateStore,
        readJournal,
        tags,
        ids,
        isOnlyChanges,
        leavesUnlistedIds);
  }

  /** Reads the newest snapshot of each persistence id from this snapshot store. */
  public CopySource withSnapshotStore(String pluginId) {
    return new CopySource(
        journal,
        Objects.requireNonNull(pluginId),
        stateStore,
        readJournal,
        tags,
        ids,
        isOnlyChanges,
        leavesUnlistedIds);
  }

  /** Reads durable states from this state store. */
  public CopySource withStateStore(String pluginId) {
    return new CopySource(
        journal,
        snapshotStore,
        Objects.requireNonNull(pluginId),
        readJournal,
        tags,
        ids,
        isOnlyChanges,
        leavesUnlistedIds);
  }

  /**
   * Asks this read journal for persistence ids and tags. Without this call, it is the read journal
   * whose {@code write-plugin} is the journal, or {@code X.query} for the journal {@code
   * X.journal}.
   */
  public CopySource withReadJournal(String pluginId) {
    return new CopySource(
        journal,
        snapshotStore,
        stateStore,
        Objects.requireNonNull(pluginId),
        tags,
        ids,
        isOnlyChanges,
        leavesUnlistedIds);
  }

  /**
   * Names all tags of events and durable states, for a source that cannot list its tags. An empty
   * collection says that there are none.
   */
  public CopySource withTags(Collection<String> all) {
    return new CopySource(
        journal,
        snapshotStore,
        stateStore,
        readJournal,
        Set.copyOf(all),
        ids,
        isOnlyChanges,
        leavesUnlistedIds);
  }

  /**
   * Names persistence ids that are read in addition to those that the source lists. A copy lists
   * each of them that matches nothing as refused.
   */
  public CopySource withIds(Collection<String> persistenceIds) {
    return new CopySource(
        journal,
        snapshotStore,
        stateStore,
        readJournal,
        tags,
        List.copyOf(persistenceIds),
        isOnlyChanges,
        leavesUnlistedIds);
  }

  /**
   * Reads only the persistence ids that have got events after the last copy from this journal, and
   * all durable states. Such a copy misses the deletions and snapshots of ids without new events.
   * If the source cannot tell what is new, all ids are read, and a warning says so.
   */
  public CopySource onlyChanges() {
    return new CopySource(
        journal,
        snapshotStore,
        stateStore,
        readJournal,
        tags,
        ids,
        /* isOnlyChanges= */ true,
        leavesUnlistedIds);
  }

  /**
   * Says that the ids which the source does not list may stay behind. A journal that is known to
   * hide ids, as those for DynamoDB and MongoDB do, needs either this call or {@link #withIds}.
   */
  public CopySource leavingUnlistedIds() {
    return new CopySource(
        journal,
        snapshotStore,
        stateStore,
        readJournal,
        tags,
        ids,
        isOnlyChanges,
        /* leavesUnlistedIds= */ true);
  }

  public Optional<String> journal() {
    return Optional.ofNullable(journal);
  }

  public Optional<String> snapshotStore() {
    return Optional.ofNullable(snapshotStore);
  }

  public Optional<String> stateStore() {
    return Optional.ofNullable(stateStore);
  }

  public Optional<String> readJournal() {
    return Optional.ofNullable(readJournal);
  }

  public Optional<Set<String>> tags() {
    return Optional.ofNullable(tags);
  }

  public List<String> ids() {
    return ids;
  }

  public boolean isOnlyChanges() {
    return isOnlyChanges;
  }

  public boolean leavesUnlistedIds() {
    return leavesUnlistedIds;
  }
}
