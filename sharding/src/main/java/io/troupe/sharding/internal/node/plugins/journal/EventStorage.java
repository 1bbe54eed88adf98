package io.troupe.sharding.internal.node.plugins.journal;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.Stages;
import io.troupe.persistence.internal.pekko.JournalAdapters;
import io.troupe.persistence.internal.pekko.RecoveryMessages;
import io.troupe.persistence.internal.pekko.WriteRequest;
import io.troupe.persistence.plugin.GuardedReplay;
import io.troupe.persistence.plugin.Pending;
import io.troupe.persistence.plugin.Recovery;
import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.jspecify.annotations.Nullable;

/** Writes, deletes and replays the events of persistent actors. Thread-safe. */
public final class EventStorage {
  private static final CompletionStage<Done> DONE =
      CompletableFuture.completedStage(Done.getInstance());

  private final Plugins plugins;
  private final TypesOnPekko onPekko;
  private final @Nullable String refusal;
  private final EventCodec codec;
  private final Appends appends;
  private final Pending pending;
  private final EventWrite.Setup writing;

  private EventStorage(ActorSystem system, Config config, String id) {
    this.refusal = StandIns.refusal(system.settings().config(), config, id).orElse(null);
    this.plugins = Plugins.of(system, id);
    this.onPekko = new TypesOnPekko(system, id, PluginKind.JOURNAL);
    this.codec = new EventCodec(system);
    this.appends = new Appends(plugins.run(), plugins.shards().maxWriteBytes(), codec);
    this.pending = new Pending(plugins.executor());
    this.writing =
        new EventWrite.Setup(plugins.run(), plugins.shards(), appends, pending, plugins.claims());
  }

  /** Returns the storage of the journal with this section and id. */
  public static EventStorage ofJournal(ActorSystem system, Config config, String id) {
    PluginIds.check(config, id, PluginKind.JOURNAL);
    return new EventStorage(system, config, id);
  }

  /**
   * Stores the events of a persistent actor, and answers it.
   *
   * @param adapter is applied to each event, where users' code runs
   */
  public void write(WriteRequest request, UnaryOperator<PersistentRepr> adapter) {
    if (request.isOfOneId()) {
      write(request, adapter, null);
      return;
    }
    write(request.writes(), adapter, Claimant.of(request.actor()))
        .whenComplete((rejections, failure) -> {
          if (failure == null) {
            request.succeed(rejections);
          } else {
            request.fail(Stages.causeOf(failure));
          }
        });
  }

  /** Does the same for the write of an entity whose first event has come with rows. */
  public void writeWithRows(
      WriteRequest request, UnaryOperator<PersistentRepr> adapter, WithRows first) {
    write(request.withFirstEvent(Objects.requireNonNull(first.payload())), adapter, first.source());
  }

  private void write(
      WriteRequest request, UnaryOperator<PersistentRepr> adapter, WithRows.@Nullable Source rows) {
    pending.add(
        new EventWrite(writing, request.writes(), adapter, Claimant.of(request.actor())) {
          @Override
          void succeed(List<Optional<Exception>> rejections) {
            request.succeed(rejections);
          }

          @Override
          void fail(Throwable cause) {
            request.fail(cause);
          }
        }.with(rows));
  }

  /**
   * Stores events, and returns for each write why it was rejected.
   *
   * @param adapter is applied to each event, where users' code runs
   */
  public CompletionStage<List<Optional<Exception>>> write(
      Iterable<AtomicWrite> writes, UnaryOperator<PersistentRepr> adapter, Claimant actor) {
    CompletionStage<List<Optional<Exception>>> all = CompletableFuture.completedStage(List.of());
    for (List<AtomicWrite> run : runsOfOneId(writes)) {
      CompletableFuture<List<Optional<Exception>>> written = new CompletableFuture<>();
      pending.add(
          new EventWrite(writing, run, adapter, actor) {
            @Override
            void succeed(List<Optional<Exception>> rejections) {
              written.complete(rejections);
            }

            @Override
            void fail(Throwable cause) {
              written.completeExceptionally(cause);
            }
          });
      all =
          all.thenCombine(
              written, (before, now) -> Stream.concat(before.stream(), now.stream()).toList());
    }
    return all;
  }

  private static List<List<AtomicWrite>> runsOfOneId(Iterable<AtomicWrite> writes) {
    List<List<AtomicWrite>> runs = new ArrayList<>();
    String id = null;
    for (AtomicWrite write : writes) {
      if (!write.persistenceId().equals(id)) {
        id = write.persistenceId();
        runs.add(new ArrayList<>());
      }
      runs.get(runs.size() - 1).add(write);
    }
    return runs;
  }

  /** Deletes events, after the writes that are under way. */
  public CompletionStage<Done> delete(String id, long toSequenceNr, Claimant actor) {
    DeleteEvents.Builder delete =
        DeleteEvents.newBuilder()
            .setPersistenceId(id)
            .setTo(toSequenceNr)
            .setRun(plugins.run().id())
            .setKeepsForProjections(plugins.shards().supports(Feature.RETENTION_FOR_PROJECTIONS));
    CompletionStage<Done> deleted =
        pending.nowOrAfter(
            id,
            () ->
                plugins.write(
                    id, Command.newBuilder().setDeleteEvents(delete.setActor(actor.inChange(id)))));
    return plugins.claims().noteDeletion(id, deleted);
  }

  /**
   * Takes a persistence id over, as every recovery does, and returns its highest sequence number.
   */
  public CompletionStage<Long> claim(String id) {
    return highest(id, Optional.empty(), 0, Claimant.PLAIN, () -> false).thenApply(Highest::number);
  }

  private record Highest(long number, Claims.Taken taken) {}

  /**
   * Returns the highest sequence number, after the writes of an earlier incarnation have ended.
   *
   * @param takeover that was made for the actor's snapshot; without one, it is made now
   * @param snapshotNr the sequence number of that snapshot; 0 if there is none
   */
  private CompletionStage<Highest> highest(
      String id,
      Optional<Recovery.Takeover> takeover,
      long snapshotNr,
      Claimant actor,
      BooleanSupplier isAbandoned) {
    Claims claims = plugins.claims();
    CompletionStage<Done> deleted = takeover.isPresent() ? DONE : claims.afterDeletions(id);
    return pending.nowOrAfter(
        id,
        () -> {
          CompletionStage<Claims.Taken> taken =
              takeover.isPresent()
                  ? claims.confirm(id, (Claims.Taken) takeover.get(), snapshotNr)
                  : deleted.thenCompose(done -> claims.take(id, actor, isAbandoned));
          return taken.thenCompose(it -> {
            // The rejected events of an entity that runs here do not concern its guest.
            if (!(it instanceof Claims.Guest) || plugins.shards().hosted().termOf(id).isEmpty()) {
              appends.forgetRejected(id);
            }
            return claims
                .highest(id, it, snapshotNr, isAbandoned)
                .thenApply(number -> new Highest(number, it));
          });
        });
  }

  /**
   * Sends an actor its events.
   *
   * @param eventTimeout the journal's {@code recovery-event-timeout}
   */
  public void recover(
      RecoveryMessages.Replay request, JournalAdapters adapters, Duration eventTimeout) {
    GuardedReplay replay =
        new GuardedReplay(
            plugins.recoveries(), request, eventTimeout, plugins.run().clock(), plugins.executor());
    if (replay.isAbandoned()) {
      return;
    }
    String id = request.persistenceId();
    Consumer<PersistentRepr> send =
        event ->
            adapters.fromJournal(event).forEach(it -> replay.send(RecoveryMessages.replayed(it)));
    ActorPath actor = request.actor().path();
    Optional<Recovery.Takeover> takeover = replay.takeover();
    Claimant claimant = Claimant.of(request.actor());
    plugins.shards().actorsOfOtherIds().recovers(id, request.actor());
    DONE.thenRun(() -> requireCopied(takeover))
        .thenRun(() -> onPekko.check(actor))
        .thenRun(() -> plugins.idsFromPaths().check(id, actor))
        .thenCompose(
            done -> highest(id, takeover, request.from() - 1, claimant, replay::isAbandoned))
        .thenCompose(highest -> {
          if (highest.number() == 0) {
            plugins.idsFromPaths().checkUnused(id, actor);
          }
          return read(request, highest, send, replay)
              .thenApply(done -> RecoveryMessages.replayEnded(highest.number()));
        })
        .exceptionally(failure -> RecoveryMessages.replayFailed(Stages.causeOf(failure)))
        .thenAccept(replay::send);
  }

  private void requireCopied(Optional<Recovery.Takeover> takeover) {
    if (refusal != null) {
      throw new TroupeConfigurationException(refusal);
    } else if (takeover.orElse(null) instanceof SnapshotStorage.Refused refused) {
      throw new TroupeConfigurationException(refused.why());
    }
  }

  private CompletionStage<Done> read(
      RecoveryMessages.Replay request,
      Highest highest,
      Consumer<PersistentRepr> send,
      GuardedReplay replay) {
    long to = Math.min(request.to(), highest.taken().newest());
    boolean endsWithEvent = to == highest.taken().newest();
    long run = highest.taken() instanceof Claims.Guest ? 0 : plugins.run().id();
    EventReplay events =
        new EventReplay(
            plugins,
            codec,
            request.persistenceId(),
            run,
            send,
            replay::isAbandoned,
            replay::whenRoom);
    return highest.taken() instanceof Claims.Guest guest
        ? events.readAsGuest(request.from(), to, request.max(), endsWithEvent, guest.deletedTo())
        : events.read(request.from(), to, request.max(), endsWithEvent);
  }

  /** Passes events to a consumer, where users' code runs. Fails if the consumer throws. */
  public CompletionStage<Done> replay(
      String id,
      long from,
      long to,
      long max,
      Consumer<PersistentRepr> consumer,
      BooleanSupplier isAbandoned) {
    return new EventReplay(
            plugins, codec, id, plugins.run().id(), consumer, isAbandoned, () -> DONE)
        .read(from, to, max, /* endsWithEvent= */ false);
  }
}
