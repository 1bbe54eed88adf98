package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.plugin.Pending;
import io.troupe.persistence.plugin.Settings;
import io.troupe.sharding.internal.client.HostTerm;
import io.troupe.sharding.internal.journal.Appends;
import io.troupe.sharding.internal.journal.Claims;
import io.troupe.sharding.internal.journal.EventCodec;
import io.troupe.sharding.internal.journal.Plugins;
import io.troupe.sharding.internal.journal.Recoveries;
import io.troupe.sharding.internal.journal.Results;
import io.troupe.sharding.internal.pekko.RecoveryMessages;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.PartialFunction;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;
import scala.runtime.BoxedUnit;

/**
 * The plugin {@code troupe.sharding.journal}; Pekko creates it. An acknowledged event is on the
 * disks of a majority of its shard's replicas. Two persistent actors with one persistence id never
 * both write: the one that began to recover last may (within one ActorSystem, the first to write),
 * the other's writes fail with {@link io.troupe.persistence.JournalException.NotContiguous}.
 *
 * <p>Only events that cannot be serialized are rejected.
 */
public final class ReplicatedJournal extends AsyncWriteJournal {
  private static final String PATH = "troupe.sharding.journal";

  private final Plugins plugins;
  private final EventCodec codec;
  private final Appends appends;
  private final Pending pending;

  /** After so long without an event, an actor may have given its recovery up. */
  private final Duration maxSilence;

  public ReplicatedJournal(Config config, String path) {
    Settings.rejectUnknownKeys(config, path, PATH);
    this.plugins = Plugins.get(context().system());
    this.codec = new EventCodec(context().system());
    this.appends = new Appends(plugins.store(), codec);
    this.pending = new Pending(plugins.executor());
    this.maxSilence = config.getDuration("recovery-event-timeout").multipliedBy(9).dividedBy(10);
  }

  @Override
  public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
    RecoveryMessages.asReplay(message)
        .ifPresentOrElse(
            request -> new Replay(request).start(), () -> super.aroundReceive(receive, message));
  }

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    CompletionStage<List<Optional<Exception>>> all = CompletableFuture.completedStage(List.of());
    for (List<AtomicWrite> run : runsOfOneId(writes)) {
      String id = run.get(0).persistenceId();
      all =
          all.thenCombine(
              pending.after(id, () -> write(id, run)),
              (before, now) ->
                  before.isEmpty() ? now : Stream.concat(before.stream(), now.stream()).toList());
    }
    return FutureConverters.asScala(all.thenApply(rejections -> rejections));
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

  private CompletionStage<List<Optional<Exception>>> write(String id, List<AtomicWrite> writes) {
    Appends.Encoded encoded = appends.encode(id, writes);
    CompletionStage<Done> written = CompletableFuture.completedStage(Done.getInstance());
    for (Append.Builder append : encoded.commands()) {
      written =
          written.thenCompose(done -> plugins.write(id, Command.newBuilder().setAppend(append)));
    }
    return written.thenApply(done -> encoded.rejections());
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long toSequenceNr) {
    DeleteEvents.Builder delete =
        DeleteEvents.newBuilder()
            .setPersistenceId(persistenceId)
            .setTo(toSequenceNr)
            .setHost(plugins.store().host());
    CompletionStage<Done> deleted =
        pending.after(
            persistenceId,
            () -> plugins.write(persistenceId, Command.newBuilder().setDeleteEvents(delete)));
    return Results.nothing(plugins.claims().noteDeletion(persistenceId, deleted));
  }

  /** Takes the persistence id over, as every recovery does. */
  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long from) {
    return FutureConverters.asScala(highest(persistenceId, 0, Optional.empty(), () -> false));
  }

  /**
   * Returns the highest sequence number, after the writes of an earlier incarnation have ended.
   *
   * @param snapshotClaim the claim that was made for the actor's snapshot; 0 to make one now
   */
  private CompletionStage<Long> highest(
      String id, long snapshotClaim, Optional<HostTerm> entity, BooleanSupplier isAbandoned) {
    Claims claims = plugins.claims();
    CompletionStage<Done> deleted = claims.afterDeletions(id);
    return pending.after(
        id,
        () -> {
          appends.forgetRejected(id);
          return snapshotClaim != 0
              ? claims.confirm(id, snapshotClaim)
              : deleted
                  .thenCompose(done -> claims.take(id, entity, isAbandoned))
                  .thenApply(Claims.Taken::newest);
        });
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay) {
    return Results.nothing(replay(persistenceId, from, to, max, replay, () -> false));
  }

  /** Ends with a failure if the consumer throws. */
  private CompletionStage<Done> replay(
      String id,
      long from,
      long to,
      long max,
      Consumer<PersistentRepr> replay,
      BooleanSupplier isAbandoned) {
    if (max <= 0 || from > to || to <= 0) {
      return CompletableFuture.completedStage(Done.getInstance());
    }
    ReadEvents.Builder which =
        ReadEvents.newBuilder()
            .setPersistenceId(id)
            .setFrom(from)
            .setTo(to)
            .setHost(plugins.store().host());
    return plugins
        .read(
            id,
            Query.newBuilder().setEvents(which),
            isAbandoned,
            page -> {
              page.getItemsList().stream()
                  .limit(max)
                  .forEach(item -> replay.accept(codec.decode(id, item.getBytes())));
              return page;
            })
        .thenCompose(
            page -> {
              int count = page.getItemsCount();
              return page.getIsEnd()
                  ? CompletableFuture.completedStage(Done.getInstance())
                  : replay(
                      id,
                      page.getItems(count - 1).getNumber() + 1,
                      to,
                      max - count,
                      replay,
                      isAbandoned);
            });
  }

  /** Sends an actor its events, for as long as the incarnation that has asked waits for them. */
  private final class Replay {
    private final RecoveryMessages.Replay request;
    private final Recoveries.Replay begun;
    private final LongSupplier clock = plugins.store().clock();
    private volatile long lastSentNanos = clock.getAsLong();

    private Replay(RecoveryMessages.Replay request) {
      this.request = request;
      this.begun =
          plugins
              .recoveries()
              .beginReplay(request.actor(), request.persistenceId(), request.from());
    }

    private void start() {
      String id = request.persistenceId();
      if (begun.isMisled()) {
        end(
            RecoveryMessages.replayFailed(
                failure("overlaps with an earlier one of the same actor")));
        return;
      }
      Optional<HostTerm> entity = HostTerm.of(request.actor().path());
      highest(id, begun.snapshotClaim(), entity, begun.recovery()::isAbandoned)
          .thenCompose(
              highest ->
                  replay(
                          id,
                          request.from(),
                          Math.min(request.to(), highest),
                          request.max(),
                          this::send,
                          begun.recovery()::isAbandoned)
                      .thenApply(done -> highest))
          .thenApply(
              highest -> {
                requireAwaited();
                return RecoveryMessages.replayEnded(highest);
              })
          .exceptionally(failure -> RecoveryMessages.replayFailed(Results.causeOf(failure)))
          .thenAccept(this::end);
    }

    private void send(PersistentRepr event) {
      for (PersistentRepr adapted : CollectionConverters.asJava(adaptFromJournal(event))) {
        requireAwaited();
        begun.recovery().tell(RecoveryMessages.replayed(adapted));
        lastSentNanos = clock.getAsLong();
      }
    }

    private void requireAwaited() {
      if (begun.recovery().isAbandoned()
          || clock.getAsLong() - lastSentNanos > maxSilence.toNanos()) {
        throw failure("had to wait for its shard for longer than recovery-event-timeout allows");
      }
    }

    private JournalException failure(String why) {
      return new JournalException.Unavailable(
          "the recovery of "
              + request.persistenceId()
              + " "
              + why
              + "; the actor must start again");
    }

    private void end(Object last) {
      plugins
          .recoveries()
          .endReplay(request.actor(), request.persistenceId(), begun.recovery(), last);
    }
  }
}
