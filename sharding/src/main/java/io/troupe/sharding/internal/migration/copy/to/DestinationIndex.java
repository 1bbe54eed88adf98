package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.copy.core.SharedTags;
import io.troupe.sharding.internal.migration.copy.core.StagedIds;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.copy.store.CopyNotes;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.export.Scope;
import io.troupe.sharding.internal.migration.source.SourceIndex;
import io.troupe.sharding.internal.migration.tables.Collations;
import io.troupe.sharding.internal.migration.tables.DatabaseFailure;
import io.troupe.sharding.internal.migration.tables.EventTable;
import io.troupe.sharding.internal.migration.tables.Tables;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the plugins that a copy writes to which ids they have, and where their tags end. A copy does
 * not depend on either: the plugins may have no queries.
 */
public final class DestinationIndex {
  private static final Logger LOG = LoggerFactory.getLogger(DestinationIndex.class);

  private final ActorSystem system;
  private final CopySource plugins;
  private final Tables tables;
  private final TypeFilter types;
  private final SharedTags ofEvents;
  private final SharedTags ofStates;
  private final Set<String> tags = new HashSet<>();

  public DestinationIndex(ActorSystem system, CopySource plugins, Tables tables) {
    this.tables = tables;
    this.system = system;
    this.plugins = plugins;
    this.types = new TypeFilter(plugins);
    this.ofEvents = new SharedTags(types);
    this.ofStates = new SharedTags(types);
  }

  public TypeFilter types() {
    return types;
  }

  public Collations collations() {
    return tables.collations();
  }

  /** Sees each record of the store, of any type. */
  public void add(BackupRecord record) {
    String id = Scope.idOf(record);
    ofStates.add(id, record.getState().getState().getTag());
    for (EventRecord event : record.getHistory().getEventsList()) {
      event.getEvent().getTagsList().forEach(tag -> ofEvents.add(id, tag));
      if (types.includes(id) && tags.size() <= CopyNotes.MAX_TAGS) {
        tags.addAll(event.getEvent().getTagsList());
      }
    }
  }

  /** Lists the ids there, among which may be some that were erased here. */
  public void listInto(StagedIds ids) {
    try {
      SourceIndex index = SourceIndex.of(system, plugins, tables);
      index.listEvents((id, highest) ->
          addIfChosen(ids, StagedId.newBuilder().setId(id).setHasEventsInDestination(true)));
      index.listStates((id, tag, timestamp) -> {
        ofStates.add(id, tag);
        addIfChosen(ids, StagedId.newBuilder().setId(id).setHasStateInDestination(true));
      });
    } catch (CancellationException | DatabaseFailure ofCopy) {
      throw ofCopy;
    } catch (RuntimeException failure) {
      LOG.warn(
          "The copy job cannot list the ids in its destination, so it does not find those that were"
              + " erased here: {}",
          Job.reasonOf(failure));
    }
  }

  private void addIfChosen(StagedIds ids, StagedId.Builder found) {
    if (types.includes(found.getId())) {
      ids.add(found);
    }
  }

  /**
   * Refuses the copy if another type has a tag of the chosen types, here or there, and returns
   * warnings. Call it after {@link #listInto}.
   */
  public List<String> requireNoSharedTag(Job job) {
    if (!types.isAll() && !tags.isEmpty()) {
      scan(job, (id, _, tag, _) -> ofEvents.add(id, tag));
    }
    return Stream.concat(ofEvents.requireNone().stream(), ofStates.requireNone().stream()).toList();
  }

  /** Notes the offsets from which projections go on there, and returns warnings. */
  public List<String> noteOffsets(StoreRecords store, NodeRun run, Job job) {
    if (plugins.journal().isEmpty()) {
      return List.of();
    }
    CopyNotes notes = new CopyNotes(store, plugins.journal().get(), types);
    List<String> warnings = new ArrayList<>(tags.isEmpty() ? List.of() : scan(notes, job));
    warnings.addAll(notes.save(Optional.empty(), run));
    return List.copyOf(warnings);
  }

  /** Notes no end unless the scan is complete, and returns warnings. */
  private List<String> scan(CopyNotes notes, Job job) {
    try {
      if (!scan(job, notes::noteEvent)) {
        return List.of(
            "no read journal of the destination has a query by tag, so projections get no offsets");
      }
    } catch (CancellationException stopping) {
      throw stopping;
    } catch (RuntimeException failure) {
      notes.forgetEvents();
      return List.of("the offsets for projections cannot be read: " + Job.reasonOf(failure));
    }
    return List.of();
  }

  private boolean scan(Job job, EventTable.PlaceListener each) {
    Counter scanned = new Counter(job::report, "reading tags", 0);
    return SourceIndex.of(system, plugins.withTags(tags), tables)
        .scan(
            0,
            (id, number, tag, offset) -> {
              scanned.count();
              each.found(id, number, tag, offset);
            });
  }
}
