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
 * <p>The tables of {@code pekko-persistence-jdbc} and {@code pekko-persistence-r2dbc} say which
 * persistence ids and tags there are. Other plugins are asked through their queries, and need
 * {@link #withTags}.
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
          new Choice(Set.of(), Set.of()),
          /* leavesUnlistedIds= */ false);

  private record Choice(Set<String> types, Set<String> splitTags) {}

  private final @Nullable String journal;
  private final @Nullable String snapshotStore;
  private final @Nullable String stateStore;
  private final @Nullable String readJournal;
  private final @Nullable Set<String> tags;
  private final List<String> ids;
  private final Choice choice;
  private final boolean leavesUnlistedIds;

  private CopySource(
      @Nullable String journal,
      @Nullable String snapshotStore,
      @Nullable String stateStore,
      @Nullable String readJournal,
      @Nullable Set<String> tags,
      List<String> ids,
      Choice choice,
      boolean leavesUnlistedIds) {
    this.journal = journal;
    this.snapshotStore = snapshotStore;
    this.stateStore = stateStore;
    this.readJournal = readJournal;
    this.tags = tags;
    this.ids = ids;
    this.choice = choice;
    this.leavesUnlistedIds = leavesUnlistedIds;
  }

  /** Returns a source without plugins. It needs a journal or a state store. */
  public static CopySource empty() {
    return EMPTY;
  }

  /** Reads events from this journal, such as {@code jdbc-journal}. */
  public CopySource withJournal(String pluginId) {
    return new CopySource(
        Objects.requireNonNull(pluginId, "pluginId"),
        snapshotStore,
        stateStore,
        readJournal,
        tags,
        ids,
        choice,
        leavesUnlistedIds);
  }

  /** Reads the newest snapshot of each persistence id from this snapshot store. */
  public CopySource withSnapshotStore(String pluginId) {
    return new CopySource(
        journal,
        Objects.requireNonNull(pluginId, "pluginId"),
        stateStore,
        readJournal,
        tags,
        ids,
        choice,
        leavesUnlistedIds);
  }

  /** Reads durable states from this state store. */
  public CopySource withStateStore(String pluginId) {
    return new CopySource(
        journal,
        snapshotStore,
        Objects.requireNonNull(pluginId, "pluginId"),
        readJournal,
        tags,
        ids,
        choice,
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
        Objects.requireNonNull(pluginId, "pluginId"),
        tags,
        ids,
        choice,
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
        choice,
        leavesUnlistedIds);
  }

  /**
   * Names persistence ids that are read in addition to those that the source lists. A copy job
   * lists each of them that matches nothing as refused.
   */
  public CopySource withIds(Collection<String> persistenceIds) {
    return new CopySource(
        journal,
        snapshotStore,
        stateStore,
        readJournal,
        tags,
        List.copyOf(persistenceIds),
        choice,
        leavesUnlistedIds);
  }

  /**
   * Copies only these entity types, and neither compares nor changes the others, so their entities
   * may run meanwhile. The type of a persistence id is what stands before its first {@code |}; an
   * id without that character has the empty type.
   *
   * <p>A query by tag reads one store. So the copy job is also refused if a chosen type has a tag
   * in common with another type, unless {@link #withSplitTags} names that tag.
   *
   * @throws IllegalArgumentException if there is no type, or if one has a {@code |}
   */
  public CopySource withTypes(Collection<String> types) {
    if (types.isEmpty() || types.stream().anyMatch(type -> type.contains("|"))) {
      throw new IllegalArgumentException(
          "name one or more types, each as it stands before the | of its persistence ids");
    }
    return with(new Choice(Set.copyOf(types), splitTags()));
  }

  /**
   * Lets a copy job for {@linkplain #withTypes some types} leave these tags in both stores. The
   * copy job notes no offset for such a tag, and its projections in the destination get the copied
   * events as new ones.
   */
  public CopySource withSplitTags(Collection<String> splitTags) {
    return with(new Choice(types(), Set.copyOf(splitTags)));
  }

  private CopySource with(Choice next) {
    return new CopySource(
        journal, snapshotStore, stateStore, readJournal, tags, ids, next, leavesUnlistedIds);
  }

  /**
   * Says that the ids which the source does not list may stay behind. A journal that is known to
   * hide ids, as those for DynamoDB and MongoDB do, and JDBC with a DAO of your own, needs either
   * this call or {@link #withIds}.
   */
  public CopySource leavingUnlistedIds() {
    return new CopySource(
        journal,
        snapshotStore,
        stateStore,
        readJournal,
        tags,
        ids,
        choice,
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

  /** Returns the chosen entity types; empty if all are copied. */
  public Set<String> types() {
    return choice.types();
  }

  public Set<String> splitTags() {
    return choice.splitTags();
  }

  public boolean leavesUnlistedIds() {
    return leavesUnlistedIds;
  }
}
