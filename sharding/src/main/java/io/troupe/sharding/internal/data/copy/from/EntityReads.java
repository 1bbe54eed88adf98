package io.troupe.sharding.internal.data.copy.from;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.admin.job.Blocking;
import io.troupe.sharding.internal.data.copy.core.EventPages;
import io.troupe.sharding.internal.data.copy.core.PluginCalls;
import io.troupe.sharding.internal.data.copy.core.RefusedIdException;
import io.troupe.sharding.internal.data.copy.core.Spool;
import io.troupe.sharding.internal.data.source.EventTimes;
import io.troupe.sharding.internal.data.source.OtherPlugins;
import io.troupe.sharding.internal.data.source.TimeOffsets;
import io.troupe.sharding.internal.pekko.SnapshotClient;
import io.troupe.sharding.internal.plugins.journal.EventCodec;
import io.troupe.sharding.internal.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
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
  /** So often an id is read whose events are deleted meanwhile. */
  private static final int MAX_READS = 5;

  /** A command holds at most so many bytes beside an object and its texts. */
  private static final int COMMAND_BYTES = 64;

  private final @Nullable SourceEvents journal;
  private final @Nullable SnapshotClient snapshots;
  private final @Nullable DurableStateStore<Object> states;
  private final EventCodec events;
  private final EventTimes times;
  private final PayloadCodec payloads;
  private final Spool spool;
  private final int maxObjectBytes;
  private final PluginCalls calls = new PluginCalls();

  public EntityReads(
      ActorSystem system,
      CopySource source,
      Optional<SourceEvents> journal,
      Spool spool,
      int maxObjectBytes) {
    this.journal = journal.orElse(null);
    this.snapshots =
        source
            .snapshotStore()
            .map(id -> new SnapshotClient(system, id, OtherPlugins.TIMEOUT))
            .orElse(null);
    this.states = source.stateStore().map(id -> OtherPlugins.stateStore(system, id)).orElse(null);
    this.events = new EventCodec(system);
    this.times = new EventTimes(system, source);
    this.payloads = new PayloadCodec(system);
    this.spool = spool;
    this.maxObjectBytes = maxObjectBytes;
  }

  /**
   * Reads from the plugins that {@code wanted} says are read.
   *
   * @param stored the highest number in the destination; earlier events are not read
   * @param isOrderedByTime whether the events' timestamps stand for their offsets
   */
  public StagedId.Builder read(StagedId wanted, long stored, boolean isOrderedByTime) {
    return calls.run(
        isRepeated -> {
          StagedId.Builder staged = wanted.toBuilder();
          if (wanted.getIsJournalRead()) {
            readHistory(staged, stored, isOrderedByTime);
          }
          if (wanted.getIsSnapshotStoreRead() && mayHaveSnapshot(staged)) {
            readSnapshot(staged);
          }
          if (wanted.getIsStateStoreRead()) {
            readState(staged);
          }
          return staged;
        },
        () -> probe(wanted.getId()));
  }

  /** Returns the highest sequence number of an id in the journal. */
  long highest(String id) {
    return calls.run(isRepeated -> Objects.requireNonNull(journal).highest(id), () -> probe(id));
  }

  /** Throws unless all plugins answer. */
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

  private void readHistory(StagedId.Builder staged, long stored, boolean isOrderedByTime) {
    String id = staged.getId();
    SourceEvents source = Objects.requireNonNull(journal);
    for (int reads = 1; reads <= MAX_READS; reads++) {
      boolean isListed = reads == 1 && staged.getListedHighest() > 0;
      long highest = isListed ? staged.getListedHighest() : source.highest(id);
      if (highest == 0) {
        return;
      }
      long from = Math.max(1, Math.min(stored, highest));
      EventPages pages = new EventPages(spool);
      UnaryOperator<PersistentRepr> timed = times.of(id, from, highest);
      source.replay(
          id,
          from,
          highest,
          Long.MAX_VALUE,
          event -> pages.add(record(timed.apply(event), isOrderedByTime)));
      boolean isWhole = pages.first() == 0 || (!pages.hasGap() && pages.last() == highest);
      long first = from == 1 && isWhole ? pages.first() : firstOf(id, highest);
      if (isListed && (first != 1 || pages.last() != highest)) {
        continue; // events were deleted, perhaps for a snapshot that is beyond the listed number
      }
      if (first != 0 ? first <= pages.first() : pages.first() == 0) {
        if (first != 0 && pages.last() != highest) {
          throw new RefusedIdException(
              "its events end with number %d instead of %d".formatted(pages.last(), highest));
        }
        staged.addAllEvents(pages.end());
        staged.setHistory(history(id, first == 0 ? highest : first - 1, highest));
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

  private static History.Builder history(String id, long deletedTo, long highest) {
    return History.newBuilder().setPersistenceId(id).setDeletedTo(deletedTo).setHighest(highest);
  }

  private EventRecord record(PersistentRepr stored, boolean isOrderedByTime) {
    String what = "event " + stored.sequenceNr();
    Event event = orRefuse(what, () -> events.encode(stored));
    requireSize(what, stored.persistenceId() + stored.writerUuid(), event.getSerializedSize());
    return EventRecord.newBuilder()
        .setEvent(event)
        .setWriter(Objects.requireNonNullElse(stored.writerUuid(), ""))
        .setOffset(isOrderedByTime ? stored.timestamp() * TimeOffsets.TICKS_IN_MILLI : 0)
        .build();
  }

  private void requireSize(String what, String texts, int bytes) {
    if ((long) bytes + texts.getBytes(UTF_8).length + COMMAND_BYTES > maxObjectBytes) {
      throw new RefusedIdException(
          "its %s has %d bytes: raise troupe.sharding.max-object-bytes".formatted(what, bytes));
    }
  }

  /**
   * A snapshot beyond the events that were read is either newer than they are, and left to the next
   * copy, or stands for events of which the journal has no trace.
   */
  private void readSnapshot(StagedId.Builder staged) {
    String id = staged.getId();
    long highest = staged.getHistory().getHighest();
    Optional<SelectedSnapshot> newest = snapshotUpTo(id, Long.MAX_VALUE);
    long number = newest.map(it -> it.metadata().sequenceNr()).orElse(0L);
    if (number > highest && Objects.requireNonNull(journal).highest(id) > highest) {
      newest = snapshotUpTo(id, highest);
    } else if (number > highest) {
      staged.clearEvents().setHistory(history(id, number, number));
    }
    newest.ifPresent(selected -> addSnapshot(staged, selected));
  }

  private Optional<SelectedSnapshot> snapshotUpTo(String id, long number) {
    return Blocking.await(Objects.requireNonNull(snapshots).newest(id, number));
  }

  private void addSnapshot(StagedId.Builder staged, SelectedSnapshot selected) {
    SnapshotMetadata metadata = selected.metadata();
    Snapshot.Builder snapshot =
        Snapshot.newBuilder()
            .setSequenceNr(metadata.sequenceNr())
            .setTimestamp(Math.max(0, metadata.timestamp()))
            .setState(serialize("snapshot", selected.snapshot()));
    if (metadata.metadata().isDefined()) {
      snapshot.setMetadata(serialize("snapshot", metadata.metadata().get()));
    }
    requireSize("snapshot", staged.getId(), snapshot.build().getSerializedSize());
    SavedSnapshot.Builder saved = SavedSnapshot.newBuilder().setSnapshot(snapshot);
    staged.addSnapshots(
        spool.add(BackupRecord.newBuilder().setSnapshot(saved), metadata.sequenceNr()));
  }

  private GetObjectResult<Object> stateOf(String id) {
    return Blocking.await(
        Objects.requireNonNull(states).getObject(id),
        OtherPlugins.TIMEOUT,
        "the state store is silent");
  }

  private void readState(StagedId.Builder staged) {
    GetObjectResult<Object> found = stateOf(staged.getId());
    if (found.revision() > 0) {
      long timestamp = staged.getStateTimestamp();
      StateRecord.Builder state =
          StateRecord.newBuilder()
              .setRevision(found.revision())
              .setTag(staged.getStateTag())
              .setTimestamp(timestamp > 0 ? timestamp : System.currentTimeMillis());
      found.value().ifPresent(value -> state.setState(serialize("state", value)));
      requireSize("state", staged.getId(), state.build().getSerializedSize());
      staged.addOthers(
          spool.add(
              BackupRecord.newBuilder().setState(DurableState.newBuilder().setState(state)), 0));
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
