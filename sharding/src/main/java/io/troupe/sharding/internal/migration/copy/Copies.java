package io.troupe.sharding.internal.migration.copy;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.pekko.JournalClient;
import io.troupe.sharding.internal.base.pekko.StoreContract;
import io.troupe.sharding.internal.migration.copy.core.Copy;
import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.copy.core.Destination;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.Staging;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.copy.file.ProjectionImport;
import io.troupe.sharding.internal.migration.copy.file.RowImport;
import io.troupe.sharding.internal.migration.copy.from.AdapterCheck;
import io.troupe.sharding.internal.migration.copy.from.ChangedIds;
import io.troupe.sharding.internal.migration.copy.from.EntityReads;
import io.troupe.sharding.internal.migration.copy.from.Fragments;
import io.troupe.sharding.internal.migration.copy.from.PluginSource;
import io.troupe.sharding.internal.migration.copy.from.ReadJournalEvents;
import io.troupe.sharding.internal.migration.copy.from.SourceEvents;
import io.troupe.sharding.internal.migration.copy.store.CopyNotes;
import io.troupe.sharding.internal.migration.copy.store.ErasedEntities;
import io.troupe.sharding.internal.migration.copy.store.StoreDestination;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.copy.store.StoreRows;
import io.troupe.sharding.internal.migration.copy.store.UnmatchedIds;
import io.troupe.sharding.internal.migration.copy.to.DestinationIndex;
import io.troupe.sharding.internal.migration.copy.to.LookAlikes;
import io.troupe.sharding.internal.migration.copy.to.PluginDestination;
import io.troupe.sharding.internal.migration.copy.to.RowsLeftBehind;
import io.troupe.sharding.internal.migration.export.ErasureWatch;
import io.troupe.sharding.internal.migration.export.ExportReader;
import io.troupe.sharding.internal.migration.export.Scope;
import io.troupe.sharding.internal.migration.export.StoreReader;
import io.troupe.sharding.internal.migration.source.KnownJournal;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import io.troupe.sharding.internal.migration.source.SourceIndex;
import io.troupe.sharding.internal.migration.tables.Tables;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.projection.Positions;
import io.troupe.sharding.internal.node.plugins.projection.ProjectionStates;
import io.troupe.sharding.internal.node.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.proto.copy.CopiedJournal;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.backup.RowRecords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;

/**
 * Joins sources and destinations: a file or other plugins with the store, and the store with other
 * plugins. Each stages all records, and runs a {@link Copy}. All methods block.
 */
public final class Copies {
  private final ActorSystem system;
  private final StoreNode store;
  private final StoreReader reader;
  private final ScratchSpace scratch;

  public Copies(org.apache.pekko.actor.typed.ActorSystem<?> system) {
    this.system = Adapter.toClassic(system);
    this.store = StoreNode.get(system);
    this.reader = new StoreReader(system);
    this.scratch = ScratchSpace.read(system.settings().config());
  }

  /**
   * Adds the records of an exported file to the store.
   *
   * @param mayCall whether the operator has decided about the calls that the file may cause
   */
  public Copied importFrom(Path file, boolean mayCall, Job job) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException("it is a directory; " + ExportReader.NO_TABLES);
    }
    StoreRecords records = new StoreRecords(reader.shards(), /* leavesOutErased= */ true);

    Refusals refusals = new Refusals();
    ErasedEntities erased = new ErasedEntities(records, refusals);
    StoreDestination destination =
        new StoreDestination(
            system, store.run(), records, "", "", /* comparesBytes= */ false, erased);
    ProjectionImport projections =
        new ProjectionImport(
            destination.records(),
            new Positions(
                new ProjectionStates(store.shards(), store.run()),
                Steps.of(Adapter.toTyped(system))));
    try (Staging staging = new Staging(destination, scratch);
        Copy copy = new Copy(staging, destination, refusals, job, store.shards().pace());
        RowImport rows =
            new RowImport(
                new StoreRows(store.run(), records), refusals, staging.directory(), job)) {
      Counter lines = new Counter(job::report, "checking lines", 0);
      try (InputStream in = Files.newInputStream(file)) {
        ExportReader.read(
            in,
            store.shards().maxObjectBytes(),
            record -> {
              boolean isLeftOut =
                  RowRecords.includes(record) && erased.leavesOut(Scope.idOf(record));
              if (!isLeftOut && !projections.takes(record)) {
                staging.add(record);
                rows.add(record);
              }
              lines.count();
            });
      }

      if (rows.hasDeliveries() && !mayCall) {
        throw new Refusal(
            "the file has outbox messages, timers or calls, by which this cluster may call other"
                + " systems. For a trial, run `troupe import FILE --pause-calls`; if this cluster"
                + " takes over, `troupe import FILE --allow-calls`. In Java, import with"
                + " pausingCalls() or allowingCalls()");
      }
      copy.check();
      job.beginChanges();
      store.bootstrap().foreignNodes().noteRestored();
      projections.hold();
      Copied copied = rows.run(() -> copy.write(projections));
      copied = withWarnings(copied, erased.warnings());
      return withWarnings(copied, projections.release(copied.events() + copied.states() > 0));
    }
  }

  /** Makes the store equal to other plugins. */
  public Copied copyFrom(CopySource source, Job job) throws IOException {
    StoreContract.COPIES.require(system);
    if (source.journal().isEmpty()
        && (source.stateStore().isEmpty() || source.snapshotStore().isPresent())) {
      throw new Refusal("name a journal to copy from, or a state store alone");
    }
    AdapterCheck.require(system.settings().config(), source);
    StoreRecords records = new StoreRecords(reader.shards(), /* leavesOutErased= */ true);

    try (Tables tables = new Tables(system, source)) {
      Copied copied = copyFrom(source, tables, records, Round.ofAll(), job);
      TypeFilter types = new TypeFilter(source);
      // An id without a type may have been meant for a chosen one.
      List<String> named =
          source.ids().stream().filter(id -> types.includes(id) || !id.contains("|")).toList();
      UnmatchedIds unmatched = UnmatchedIds.find(named, copied.refused(), records);
      copied = with(copied, unmatched.refused(), unmatched.warnings());
      return withWarnings(copied, types.warningsOfNamedIds());
    }
  }

  /**
   * The part of the source that a round of a migration reads.
   *
   * @param changed empty for all ids
   * @param reading runs all reading of the source, which has ended before the first write
   */
  public record Round(Optional<ChangedIds> changed, Consumer<Runnable> reading, Refusals refusals) {
    private static Round ofAll() {
      return new Round(Optional.empty(), Runnable::run, new Refusals());
    }
  }

  /** Does the same through tables that stay open, also into a store that is closed. */
  public Copied copyFrom(
      CopySource source, Tables tables, StoreRecords records, Round round, Job job)
      throws IOException {
    SourceIndex index = indexOf(source, tables);
    Optional<SourceEvents> events =
        source
            .journal()
            .filter(id -> tables.events(Tables.Use.READING).isEmpty())
            .map(id -> OtherPlugins.journalToRead(system, id))
            .map(id -> SourceEvents.stored(new JournalClient(system, id, OtherPlugins.TIMEOUT)));
    Copied copied = copyFrom(source, index, events, records, round, job);
    return withWarnings(copied, tables.warnings(Tables.Use.READING, copied));
  }

  /** Returns the index of a source, and refuses a source that would hide ids or tags. */
  public SourceIndex indexOf(CopySource source, Tables tables) {
    SourceIndex index = SourceIndex.of(system, source, tables);
    KnownJournal.requireAllIds(system, source);
    if (index.knowsTags()) {
      return index;
    }
    String byTables =
        tables
            .obstacle(Tables.Use.LISTING)
            .map(why -> "Troupe reads tags from a source's tables, but " + why + ". ")
            .orElse("");
    if (source.tags().isEmpty()) {
      throw new Refusal(
          "the source cannot list its tags. "
              + byTables
              + "Without the tables, name all tags with --tag (CopySource.withTags), or say that"
              + " there are none with --no-tags");
    } else if (index.missesNamedTags()) {
      throw new Refusal(
          "the source has no query by tag, so its events would lose the named tags. "
              + byTables
              + "To give up the tags, name none, and add --no-tags");
    }
    return index;
  }

  /** Copies the events that a read journal lists. */
  public <J extends CurrentPersistenceIdsQuery & CurrentEventsByPersistenceIdQuery> Copied copyFrom(
      J readJournal, Function<Object, Set<String>> tags, Job job) throws IOException {
    StoreContract.COPIES.require(system);
    ReadJournalEvents events = new ReadJournalEvents(system, readJournal, tags);
    Copied copied =
        copyFrom(
            CopySource.empty().withJournal(events.name()),
            SourceIndex.of(system, readJournal),
            Optional.of(events),
            new StoreRecords(Blocking.await(store.shards().open()), /* leavesOutErased= */ true),
            Round.ofAll(),
            job);
    return new Copied(copied.ids(), copied.events(), copied.refused());
  }

  private Copied copyFrom(
      CopySource source,
      SourceIndex index,
      Optional<SourceEvents> events,
      StoreRecords records,
      Round round,
      Job job)
      throws IOException {
    String journal = source.journal().orElse("");
    Refusals refusals = round.refusals();
    StoreDestination destination =
        new StoreDestination(
            system,
            store.run(),
            records,
            journal,
            source.stateStore().orElse(""),
            /* comparesBytes= */ events.isEmpty(),
            new ErasedEntities(records, refusals));
    TypeFilter types = new TypeFilter(source);

    CopyNotes notes = new CopyNotes(records, journal, types);
    try (Staging staging = new Staging(destination, scratch);
        Copy copy = new Copy(staging, destination, refusals, job, store.shards().pace())) {
      Fragments fragments = new Fragments(staging.spool(), store.shards().maxObjectBytes());
      EntityReads reads = new EntityReads(system, source, events, index.tables(), fragments);
      PluginSource plugins =
          new PluginSource(source, index, reads, records, staging, refusals, job, notes);
      List<String> warnings = new ArrayList<>();
      if (records.isMirror() && round.changed().isEmpty()) {
        notes.startOver();
      }
      round.reading().accept(() -> warnings.addAll(plugins.stage(round.changed())));
      if (!records.isMirror()) {
        index.tables().sliceOffsets().ifPresent(notes::noteSkipped);
      }
      copy.check();
      Copied copied = copy.write();
      warnings.addAll(records.isMirror() ? List.of() : destination.warnings());
      if (!journal.isEmpty() || !types.isAll()) {
        warnings.addAll(notes.save(Optional.of(copied), store.run()));
      }
      return withWarnings(copied, warnings);
    }
  }

  private static Copied withWarnings(Copied copied, List<String> more) {
    return with(copied, copied.refused(), more);
  }

  private static Copied with(Copied copied, SortedMap<String, String> refused, List<String> more) {
    return new Copied(
        copied.ids(),
        copied.events(),
        copied.snapshots(),
        copied.states(),
        refused,
        copied.sends(),
        copied.timers(),
        copied.keys(),
        Stream.concat(copied.warnings().stream(), more.stream()).toList());
  }

  /** Returns the offset of each tag's last event in a journal, at the end of the last copy. */
  public static SortedMap<String, Offset> offsetsIn(StateRecord notes, String journal) {
    SortedMap<String, Offset> offsets = new TreeMap<>();
    CopiedJournal noted =
        CopiedOffsets.journalsIn(notes)
            .getJournalsOrDefault(journal, CopiedJournal.getDefaultInstance());
    CopyNotes.endsIn(noted).forEach((tag, end) -> offsets.put(tag, CopiedOffsets.decode(end)));
    return offsets;
  }

  /** Copies the store into other plugins. */
  public Copied copyTo(CopySource plugins, boolean leaveSendsAndTimers, Job job)
      throws IOException {
    StoreContract.COPIES.require(system);
    StoreRecords records = new StoreRecords(reader.shards());
    return reader.onLatestCut(() -> {
      try (Tables tables = new Tables(system, plugins);
          PluginDestination destination =
              new PluginDestination(system, plugins, tables, records, /* isOnlyWriter= */ false)) {

        DestinationIndex index = new DestinationIndex(system, plugins, tables);
        Copied copied = copyTo(index, destination, leaveSendsAndTimers, new Refusals(), job);
        copied = withWarnings(copied, index.noteOffsets(records, store.run(), job));
        return withWarnings(copied, tables.warnings(Tables.Use.WRITING, copied));
      }
    });
  }

  /**
   * Copies all but the ids that are refused already, and leaves the store's notes of offsets alone.
   */
  public Copied copyTo(
      CopySource plugins, Destination destination, Tables tables, Refusals refusals, Job job)
      throws IOException {
    return reader.onLatestCut(() -> {
      DestinationIndex index = new DestinationIndex(system, plugins, tables);
      return copyTo(index, destination, /* mayWait= */ true, refusals, job);
    });
  }

  private Copied copyTo(
      DestinationIndex index, Destination destination, boolean mayWait, Refusals refusals, Job job)
      throws IOException {
    ErasureWatch erasures = reader.watchErasures();
    TypeFilter types = index.types();
    RowsLeftBehind rows = new RowsLeftBehind(types, mayWait);

    try (Staging staging = new Staging(destination, scratch);
        Copy copy = new Copy(staging, destination, refusals, job, store.shards().pace());
        LookAlikes alike = new LookAlikes(index.collations(), staging)) {
      reader.read(
          Scope.ALL,
          record -> {
            erasures.requireNoneKnown();
            if (!OwnStates.include(record.getState().getPersistenceId())) {
              rows.add(record);
              index.add(record);
              if (types.includes(Scope.idOf(record))) {
                types.meet(Scope.idOf(record));
                alike.add(record);
                staging.add(record);
              }
            }
          },
          job::report);
      types.requireAllMet();
      rows.requireNoneWaiting();
      index.listInto(staging.ids());
      List<String> ofTags = index.requireNoSharedTag(job);
      List<String> ofSpellings = alike.refuse(refusals);
      copy.check();
      erasures.requireNone();
      copy.beforeEachWrite(erasures::requireNoneKnown);
      Copied copied = withWarnings(withWarnings(copy.write(), rows.warnings()), ofTags);
      erasures.requireNone(); // the next attempt names an erased id that this one has written
      return withWarnings(copied, ofSpellings);
    }
  }
}
