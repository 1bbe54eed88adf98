package io.troupe.sharding.internal.backup.saved;

import static io.troupe.sharding.internal.backup.saved.UnreadableObjectException.reading;

import io.troupe.persistence.plugin.PortableJournal;
import io.troupe.persistence.plugin.PortableSnapshotStore;
import io.troupe.sharding.internal.backup.saved.SavedRecoveries.Running;
import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Plugin;
import io.troupe.sharding.internal.node.plugins.DerivedPlugins;
import io.troupe.sharding.internal.node.plugins.journal.EventCodec;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.node.plugins.journal.ReadOnlyJournal;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.node.plugins.journal.SkippedMendException;
import io.troupe.sharding.internal.node.plugins.journal.SnapshotStorage;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import scala.concurrent.Future;

/** The plugins through which Pekko reads a {@link SavedEntity}. They fail every change. */
final class SavedStores implements TrialRecovery.Stores {
  private final ActorSystem system;
  private final DerivedPlugins plugins;
  private final PayloadCodec payloads;

  SavedStores(ActorSystem system) {
    this.system = system;
    this.plugins = new DerivedPlugins(system.settings().config());
    this.payloads = new PayloadCodec(system);
  }

  @Override
  public Plugin journal(Plugin own, Plugin ownSnapshots) {
    return plugins.of(own, "journal", SavedJournal.class);
  }

  @Override
  public Plugin snapshotStore(Plugin own) {
    return plugins.of(own, "snapshot-store", SavedSnapshots.class);
  }

  @Override
  public CompletionStage<GetObjectResult<Object>> state(String id) {
    StateRecord stored = recoveryOf(system, id).entity().state();
    Optional<Object> state =
        Optional.of(stored)
            .filter(StateRecord::hasState)
            .map(StateRecord::getState)
            .map(it -> reading("the state", it, () -> payloads.deserialize(it)));
    return CompletableFuture.completedStage(new GetObjectResult<>(state, stored.getRevision()));
  }

  /** A bad release may fail for each entity of a backup. */
  @Override
  public boolean logsFailures() {
    return false;
  }

  private static Running recoveryOf(ActorSystem system, String id) {
    return SavedRecoveries.get(Adapter.toTyped(system)).of(id);
  }

  /** Replays a page when the actor has handled the page before, so that no mailbox fills up. */
  public static final class SavedJournal extends PortableJournal {
    private final ActorSystem system = context().system();
    private final Executor executor = context().dispatcher();
    private final EventCodec codec = new EventCodec(system);

    @Override
    protected Future<Long> readHighestSequenceNr(String id, long from) {
      return Results.toScala(
          CompletableFuture.completedStage(recoveryOf(system, id).entity().highest()));
    }

    /** A typed behavior sets no {@code max}. */
    @Override
    protected Future<Void> replayEvents(
        String id, long from, long to, long max, Consumer<PersistentRepr> consumer) {
      Replay replay =
          new Replay(
              recoveryOf(system, id), to, codec, consumer, executor, new CompletableFuture<>());
      long mendedAt =
          replay
              .recovery()
              .entity()
              .snapshot(SnapshotSelectionCriteria.latest())
              .map(Snapshot::getMendedAt)
              .orElse(0L);
      if (from <= mendedAt) {
        replay.end().completeExceptionally(new SkippedMendException(mendedAt));
      } else {
        replay.pageAfter(from - 1);
      }
      return Results.toScalaVoid(replay.end());
    }

    @Override
    protected Future<Iterable<Optional<Exception>>> writeEvents(Iterable<AtomicWrite> all) {
      return ReadOnlyJournal.refused();
    }

    @Override
    protected Future<Void> deleteEvents(String id, long to) {
      return ReadOnlyJournal.refused();
    }
  }

  private record Replay(
      Running recovery,
      long to,
      EventCodec codec,
      Consumer<PersistentRepr> consumer,
      Executor executor,
      CompletableFuture<Done> end) {

    void pageAfter(long after) {
      try {
        long last = send(after);
        if (last >= to) {
          end.complete(Done.getInstance());
          return;
        }
        Patterns.ask(recovery.actor().join(), new Identify(last), TrialRecovery.MAX_TIME)
            .whenCompleteAsync(
                (answer, failure) -> {
                  if (answer instanceof ActorIdentity actor && actor.getActorRef().isPresent()) {
                    pageAfter(last);
                  } else {
                    end.completeExceptionally(new IllegalStateException("its actor has stopped"));
                  }
                },
                executor);
      } catch (RuntimeException e) {
        end.completeExceptionally(e);
      }
    }

    /** Returns the sequence number up to which all is sent. */
    private long send(long after) {
      SavedEntity entity = recovery.entity();
      List<EventRecord> page = entity.eventsAfter(after);
      long last = page.isEmpty() ? to : page.getFirst().getPrevious();
      if (last > after && entity.hasHistory()) {
        throw new IllegalStateException(
            ("its events %s to %s are deleted, and it has read no snapshot for them from the"
                    + " backup: keep its snapshots readable, in troupe.sharding.snapshot-store")
                .formatted(after + 1, last));
      }
      for (EventRecord event : page) {
        last = SavedEntity.numberOf(event);
        if (last <= to) {
          reading(
              "event " + last,
              event.getEvent().getEvent(),
              () -> {
                consumer.accept(codec.decode(entity.id(), event)); // runs the journal's adapters
                return event;
              });
        }
      }
      return last;
    }
  }

  /** Loads snapshots. */
  public static final class SavedSnapshots extends PortableSnapshotStore {
    private final ActorSystem system = context().system();
    private final PayloadCodec payloads = new PayloadCodec(system);

    @Override
    protected Future<Optional<SelectedSnapshot>> loadSnapshot(
        String id, SnapshotSelectionCriteria criteria) {
      return Results.toScala(
          CompletableFuture.supplyAsync(
              () -> recoveryOf(system, id).entity().snapshot(criteria).map(it -> decode(id, it)),
              context().dispatcher()));
    }

    private SelectedSnapshot decode(String id, Snapshot snapshot) {
      return reading(
          "the snapshot at " + snapshot.getSequenceNr(),
          snapshot.getState(),
          () -> SnapshotStorage.decode(payloads, id, snapshot));
    }

    @Override
    protected Future<Void> saveSnapshot(SnapshotMetadata metadata, Object state) {
      return ReadOnlyJournal.refused();
    }

    @Override
    protected Future<Void> deleteSnapshot(SnapshotMetadata metadata) {
      return ReadOnlyJournal.refused();
    }

    @Override
    protected Future<Void> deleteSnapshots(String id, SnapshotSelectionCriteria criteria) {
      return ReadOnlyJournal.refused();
    }
  }
}
