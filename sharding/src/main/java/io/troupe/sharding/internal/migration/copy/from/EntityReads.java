package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.base.pekko.SnapshotClient;
import io.troupe.sharding.internal.migration.copy.core.EventPages;
import io.troupe.sharding.internal.migration.copy.core.PluginCalls;
import io.troupe.sharding.internal.migration.source.EventTimes;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import io.troupe.sharding.internal.migration.tables.EventTable.Bounds;
import io.troupe.sharding.internal.migration.tables.EventTable.PlaceListener;
import io.troupe.sharding.internal.migration.tables.StateTable;
import io.troupe.sharding.internal.migration.tables.Tables;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.node.plugins.journal.EventCodec;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.state.javadsl.DurableStateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a recovery would get for one id from other plugins, while their application runs.
 * Events are read before the snapshot: an actor deletes events only once it has a snapshot that
 * stands for them. Thread-safe.
 */
public final class EntityReads {
  /** The most attempts to read an id whose events are deleted during the read. */
  private static final int MAX_READS = 5;

  private final TableReads tables;

  // These three are null for a plugin that is not named, or whose table is read.
  private final @Nullable SourceEvents journal;
  private final @Nullable SnapshotClient snapshots;
  private final @Nullable DurableStateStore<Object> states;

  /**
   * Whether the journal's table is unknown, so that only its events show how their id is spelled.
   */
  private final boolean checksSpellings;

  private final EventCodec events;
  private final EventTimes times;
  private final PayloadCodec payloads;
  private final Fragments fragments;
  private final PluginCalls calls = new PluginCalls();

  public EntityReads(
      ActorSystem system,
      CopySource source,
      Optional<SourceEvents> journal,
      Tables ofSource,
      Fragments fragments) {
    this.fragments = fragments;
    this.tables = new TableReads(ofSource, fragments);
    this.journal = journal.orElse(null);
    this.snapshots =
        source
            .snapshotStore()
            .filter(id -> tables.snapshots().isEmpty())
            .map(id -> new SnapshotClient(system, id, OtherPlugins.TIMEOUT))
            .orElse(null);
    this.states =
        source
            .stateStore()
            .filter(id -> tables.states().isEmpty())
            .map(id -> OtherPlugins.stateStore(system, id))
            .orElse(null);
    this.checksSpellings = ofSource.all(PluginKind.JOURNAL).isEmpty();
    this.events = new EventCodec(system);
    this.times = new EventTimes(system, source);
    this.payloads = new PayloadCodec(system);
  }

  TableReads tables() {
    return tables;
  }

  /**
   * Reads from the plugins that {@code wanted} says are read, unless a scan of a table has put the
   * data into it.
   *
   * @param from the events before this number are not read
   * @param places gets those of the events that a table gives
   */
  public StagedId.Builder read(StagedId wanted, long from, PlaceListener places) {
    return calls.run(_ -> readOnce(wanted, from, places), () -> probe(wanted.getId()));
  }

  private StagedId.Builder readOnce(StagedId wanted, long from, PlaceListener places) {
    StagedId.Builder staged = wanted.toBuilder();
    if (wanted.getIsJournalRead() && !isScanned(wanted)) {
      staged.clearHistory().clearEvents().clearSnapshots().setReadFrom(from);
      if (tables.events().isPresent()) {
        tables.readHistory(staged, from, places);
      } else {
        readHistory(staged);
      }
    }
    if (wanted.getIsSnapshotStoreRead()
        && staged.getSnapshotsCount() == 0
        && mayHaveSnapshot(staged)) {
      readSnapshot(staged);
    }
    if (wanted.getIsStateStoreRead() && wanted.getOthersCount() == 0) {
      readState(staged);
    }
    return staged
        .setIsSnapshotExact(tables.snapshots().isPresent())
        .setIsStateExact(tables.states().isPresent());
  }

  /** An id that has saved a snapshot after the scan of the events is read again. */
  private static boolean isScanned(StagedId wanted) {
    return wanted.hasHistory()
        && wanted.getSnapshotsList().stream()
            .allMatch(it -> it.getNumber() <= wanted.getHistory().getHighest());
  }

  /**
   * Throws unless all plugins answer. The failure of a table says itself whether it concerns a row.
   */
  private void probe(String id) {

    Optional.ofNullable(journal).ifPresent(it -> PluginCalls.probe(id, it::highest));
    Optional.ofNullable(snapshots)
        .ifPresent(it -> Blocking.await(it.newest(PluginCalls.PROBE, Long.MAX_VALUE)));
    Optional.ofNullable(states).ifPresent(it -> stateOf(PluginCalls.PROBE));
  }

  /** A snapshot that came after the listing matters at once if events were deleted for it. */
  private static boolean mayHaveSnapshot(StagedId.Builder staged) {
    return staged.getHasSnapshotInSource() || staged.getHistory().getDeletedTo() > 0;
  }

  private void readHistory(StagedId.Builder staged) {
    String id = staged.getId();
    SourceEvents source = Objects.requireNonNull(journal);
    for (int reads = 1; reads <= MAX_READS; reads++) {
      boolean isListed = reads == 1 && staged.getListedHighest() > 0;
      long highest = isListed ? staged.getListedHighest() : source.highest(id);
      if (highest == 0) {
        return;
      }
      long from = Math.max(1, Math.min(staged.getReadFrom(), highest));
      EventPages pages = new EventPages(fragments.spool());
      UnaryOperator<PersistentRepr> timed = times.of(id, from, highest);
      Set<String> spellings = new ConcurrentSkipListSet<>(Set.of(id));
      Consumer<PersistentRepr> add =
          event -> {
            if (checksSpellings && spellings.size() == 1) {
              spellings.add(event.persistenceId());
            }
            fragments.addEvent(id, pages, record(timed.apply(event)));
          };
      // A replay of JDBC 1.1 may end at a gap, so the next one goes on behind it.
      for (long next = from, before = 0;
          next > before && next <= highest;
          before = next, next = pages.last() + 1) {
        source.replay(id, next, highest, Long.MAX_VALUE, add);
      }
      if (spellings.size() > 1) {
        throw new RefusedIdException(SourceSpellings.mixed(spellings));
      }
      boolean isWhole = pages.first() == 0 || (!pages.hasGap() && pages.last() == highest);
      long first = from == 1 && isWhole ? pages.first() : firstOf(id, highest);
      if (isListed && (first != 1 || pages.last() != highest)) {
        continue; // events were deleted, perhaps for a snapshot that is beyond the listed number
      }
      if (first != 0 ? first <= pages.first() : pages.first() == 0) {
        Fragments.addHistory(staged, pages, new Bounds(first, pages.last(), highest));
        return;
      }
    }
    throw new RefusedIdException("its events are deleted faster than they are read: copy again");
  }

  /**
   * Returns the number of the first event up to one; 0 if there is none. The limit is 2, as JDBC
   * counts the row that marks a deletion. R2DBC counts numbers instead of events, and needs none.
   */
  private long firstOf(String id, long upTo) {
    AtomicLong first = new AtomicLong();
    for (long max : new long[] {2, Long.MAX_VALUE}) {
      if (first.get() == 0) {
        Objects.requireNonNull(journal)
            .replay(id, 1, upTo, max, event -> first.compareAndSet(0, event.sequenceNr()));
      }
    }
    return first.get();
  }

  private EventRecord record(PersistentRepr stored) {
    String what = "event " + stored.sequenceNr();
    Event event = orRefuse(what, () -> events.encode(stored));
    return EventRecord.newBuilder()
        .setEvent(event.toBuilder().setTimestamp(Math.max(0, stored.timestamp())))
        .setWriter(Objects.requireNonNullElse(stored.writerUuid(), ""))
        .build();
  }

  /**
   * A snapshot beyond the events that were read is either newer than they are, and left to the next
   * copy, or stands for events of which the journal has no trace.
   */
  private void readSnapshot(StagedId.Builder staged) {
    String id = staged.getId();
    long highest = Math.max(staged.getHistory().getHighest(), staged.getHistory().getSkippedTo());
    Optional<Snapshot> newest = snapshotUpTo(id, Long.MAX_VALUE);
    long number = newest.map(Snapshot::getSequenceNr).orElse(0L);
    if (number > highest && highestOnce(id) > highest) {
      newest = snapshotUpTo(id, highest);
    } else if (number > highest) {
      staged.getHistoryBuilder().setPersistenceId(id).setSkippedTo(number);
    }
    newest.ifPresent(snapshot -> fragments.addSnapshot(staged, snapshot));
  }

  private long highestOnce(String id) {
    return journal != null
        ? journal.highest(id)
        : tables.events().orElseThrow().reading(id).bounds(id).highest();
  }

  private Optional<Snapshot> snapshotUpTo(String id, long number) {
    return snapshots != null
        ? Blocking.await(snapshots.newest(id, number)).map(this::serialized)
        : tables.snapshots().orElseThrow().reading(id).newest(id, number);
  }

  private Snapshot serialized(SelectedSnapshot selected) {
    SnapshotMetadata metadata = selected.metadata();
    Snapshot.Builder snapshot =
        Snapshot.newBuilder()
            .setSequenceNr(metadata.sequenceNr())
            .setTimestamp(Math.max(0, metadata.timestamp()))
            .setState(serialize("snapshot", selected.snapshot()));
    if (metadata.metadata().isDefined()) {
      snapshot.setMetadata(serialize("snapshot", metadata.metadata().get()));
    }
    return snapshot.build();
  }

  private GetObjectResult<Object> stateOf(String id) {
    return Blocking.await(
        Objects.requireNonNull(states).getObject(id),
        OtherPlugins.TIMEOUT,
        "the state store is silent");
  }

  private void readState(StagedId.Builder staged) {
    if (tables.states().isPresent()) {
      StateTable table = tables.states().get().reading(staged.getId());
      table.read(staged.getId()).ifPresent(state -> fragments.addState(staged, state));
      return;
    }
    GetObjectResult<Object> found = stateOf(staged.getId());
    if (found.revision() > 0) {
      long timestamp = staged.getStateTimestamp();
      StateRecord.Builder state =
          StateRecord.newBuilder()
              .setRevision(found.revision())
              .setTag(staged.getStateTag())
              .setTimestamp(timestamp > 0 ? timestamp : System.currentTimeMillis());
      found.value().ifPresent(value -> state.setState(serialize("state", value)));
      fragments.addState(staged, state.build());
    }
  }

  private Serialized serialize(String what, Object object) {
    return orRefuse(what, () -> payloads.serialize(object));
  }

  /** A plugin may store some classes without a serializer, as MongoDB's does with BSON. */
  private static <T> T orRefuse(String what, Supplier<T> serializing) {
    try {
      return serializing.get();
    } catch (Exception e) {
      throw new RefusedIdException(
          ("this node cannot serialize its %s: %s. Troupe stores bytes, also where the source"
                  + " stores documents such as BSON: see to a serializer for the class in"
                  + " pekko.actor.serialization-bindings")
              .formatted(what, e));
    }
  }
}
