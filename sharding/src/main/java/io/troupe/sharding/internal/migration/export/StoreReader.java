package io.troupe.sharding.internal.migration.export;

import static java.util.stream.Collectors.groupingBy;

import io.troupe.actors.spi.Feature;
import io.troupe.persistence.FileAccess;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.NodeBackups;
import io.troupe.sharding.internal.backup.cut.Cut;
import io.troupe.sharding.internal.base.LeaseIds;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.RingView;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.projection.Positions;
import io.troupe.sharding.internal.node.plugins.projection.ProjectionStates;
import io.troupe.sharding.internal.node.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.rows.SendKey;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;

/** Reads the store at one moment, from a cut as a backup does. All methods block. */
public final class StoreReader {
  private static final Duration MAX_START_WAIT = Duration.ofSeconds(30);
  private static final int MAX_CUTS = 3;

  /** Work that calls {@link #read}, and can begin again if that fails. */
  public interface Attempt<T> {
    T run() throws IOException;
  }

  private final ShardAccess access;
  private final RingView ring;
  private final NodeBackups backups;
  private final FileAccess fileAccess;
  private final Positions positions;

  public StoreReader(ActorSystem<?> system) {
    this.access = StoreNode.get(system).shards();
    this.ring = StoreNode.get(system).ring();
    this.backups = BackupModule.backupsOf(system);
    this.fileAccess = FileAccess.read(system.settings().config());
    this.positions =
        new Positions(new ProjectionStates(access, StoreNode.get(system).run()), Steps.of(system));
  }

  /** Writes a part of the store to a new file. */
  public Copied export(Path file, Scope scope, Job job) throws IOException {
    return onLatestCut(() -> write(file, scope, job));
  }

  private Copied write(Path path, Scope scope, Job job) throws IOException {
    try (ExportFile file = new ExportFile(path, fileAccess)) {
      job.onStop(file::abandon);
      ErasureWatch erasures = watchErasures();
      boolean isAtLevel8 = shards().all().getFirst().supports(Feature.EXPORT_7);
      ExportWriter writer =
          new ExportWriter(
              file.content(), isAtLevel8 ? ExportWriter.VERSION : ExportWriter.VERSION_OF_LEVEL_7);

      if (isAtLevel8) {
        writer.addChecksums();
      }
      read(
          scope,
          /* isExport= */ true,
          record -> {
            erasures.requireNoneKnown();
            add(withSeed(record), scope, writer);
          },
          job::report);
      if (writer.isEmpty()) {
        scope.refuseIfNamed();
      }
      Copied counts = writer.end();
      file.complete(erasures::requireNone);
      return counts;
    }
  }

  /** An older row's seed may follow from its number or its call, which the file does not keep. */
  private static BackupRecord withSeed(BackupRecord record) {
    Delivery row = record.getDelivery();
    return record.hasDelivery() && !CallRows.isOpen(row)
        ? record.toBuilder().setDelivery(row.toBuilder().setSeed(Seeds.of(row))).build()
        : record;
  }

  /** A receiver that stays in this store gets its send here, so an import would repeat the send. */
  private static void add(BackupRecord record, Scope scope, ExportWriter writer)
      throws IOException {
    DeliveryId id = record.getDelivery().getId();
    if (record.hasLeftOut()) {
      writer.noteLeftOutOfViews(record.getLeftOut());
    } else if (id.hasReceiver() && !scope.contains(id.getReceiver())) {
      writer.leaveOut(
          id.getPersistenceId(),
          "its outbox messages to entities outside this export still wait, and are not in the file:"
              + " export again when they are delivered, or export the whole store");
    } else {
      writer.add(record);
    }
  }

  /** Waits until the store is open. */
  public Shards shards() {
    refuseIfClosedForMigration();
    return whenOpen(access.open());
  }

  private void refuseIfClosedForMigration() {
    if (!access.open().toCompletableFuture().isDone()) {
      access.migrationGate().problems().stream()
          .findFirst()
          .ifPresent(closed -> {
            throw new Refusal(closed.line());
          });
    }
  }

  private static <T> T whenOpen(CompletionStage<T> part) {
    return Blocking.await(
        part, MAX_START_WAIT, "the store is not open on this node: see `troupe status`");
  }

  /** Waits until the store is open. Call it before {@link #read}, within {@link #onLatestCut}. */
  public ErasureWatch watchErasures() {
    shards();
    return new ErasureWatch(ring.client());
  }

  /** Repeats work whose cut is lost, or may have an entity that is erased by now. */
  public <T> T onLatestCut(Attempt<T> attempt) throws IOException {
    for (int cuts = 1; ; cuts++) {
      try {
        return attempt.run();
      } catch (Cut.Lost | ErasureWatch.Outdated lost) {
        if (cuts == MAX_CUTS) {
          throw new IOException(lost.getMessage(), lost);
        }
      }
    }
  }

  /**
   * Takes a cut, and passes on its records. Throws {@link Cut.Lost}. Sends that have taken effect
   * are left out. So are the receipts of sends and of automatic keys, which no other store is ever
   * asked for.
   */
  public void read(Scope scope, RecordSink sink, Consumer<Progress> progress) throws IOException {
    read(scope, false, sink, progress);
  }

  /**
   * An export also gets the entities that are left out of views, and the deleted events that are
   * kept for projections. A store without projections keeps those only for a moment, and for
   * nobody.
   */
  private void read(Scope scope, boolean isExport, RecordSink sink, Consumer<Progress> progress)
      throws IOException {
    Shards shards = shards();
    Optional<Integer> only = scope.persistenceId().map(shards::numberOf);
    try (Cut cut = Blocking.await(whenOpen(backups.cuts()).take())) {
      boolean withKept = isExport && Blocking.await(positions.hasAny());
      for (int shard = 0; shard < cut.shards(); shard++) {
        progress.accept(new Progress("reading shards", shard, cut.shards()));
        if (only.orElse(shard) == shard) {
          Cut.Pages records = withKept ? cut.recordsWithKeptEvents(shard) : cut.records(shard);
          read(cut, records, shards, scope, sink);
          if (isExport) {
            read(cut, cut.decisions(shard), shards, scope, sink);
          }
        }
      }
      progress.accept(new Progress("reading shards", cut.shards(), cut.shards()));
    }
  }

  private static void read(Cut cut, Cut.Pages pages, Shards shards, Scope scope, RecordSink sink)
      throws IOException {
    while (pages.hasNext()) {
      List<BackupRecord> page =
          Blocking.await(pages.next()).stream()
              .filter(record -> !record.hasErased())
              .filter(scope::contains)
              .filter(record -> !record.getState().getPersistenceId().equals(CopiedOffsets.ID))
              .filter(record -> !record.getState().getPersistenceId().equals(OwnStates.COPY_PLAN))
              .filter(record -> !record.getState().getPersistenceId().equals(OwnStates.MIGRATION))
              .filter(record -> !LeaseIds.includes(record.getState().getPersistenceId()))
              .filter(record -> !record.hasReceipt() || record.getReceipt().getKey().hasGiven())
              .toList();
      Set<Long> delivered = deliveredAmong(page, cut, shards);
      for (BackupRecord record : page) {
        if (!record.hasDelivery()
            || !delivered.contains(record.getDelivery().getId().getNumber())) {
          sink.add(record);
        }
      }
    }
  }

  /** Returns the numbers of the sends that have a receipt, and only wait for their deletion. */
  private static Set<Long> deliveredAmong(List<BackupRecord> page, Cut cut, Shards shards) {
    Map<Integer, List<EntityKey>> byShard =
        page.stream()
            .map(record -> record.getDelivery().getId())
            .filter(DeliveryId::hasReceiver)
            .map(StoreReader::keyOfReceipt)
            .collect(groupingBy(key -> shards.numberOf(key.getPersistenceId())));
    Set<Long> numbers = new HashSet<>();
    byShard.forEach((shard, keys) ->
        Blocking.await(cut.receipts(shard, keys))
            .forEach(found -> numbers.add(found.getReceipt().getKey().getSend().getNumber())));
    return numbers;
  }

  private static EntityKey keyOfReceipt(DeliveryId send) {
    return EntityKey.newBuilder()
        .setPersistenceId(send.getReceiver())
        .setKey(CommandKey.newBuilder().setSend(SendKey.newBuilder().setNumber(send.getNumber())))
        .build();
  }
}
