package io.troupe.sharding.internal.backup.restore;

import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.Stages;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.backup.format.UnreadableBackupException;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.cluster.ring.FoundingRule;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.restore.LoadStatus.Stage;
import io.troupe.sharding.internal.proto.restore.Opening;
import io.troupe.sharding.internal.shard.machine.backup.RestoredOffsets;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import io.troupe.sharding.spi.BackupTarget;
import io.troupe.sharding.spi.JobSummary;
import java.io.IOException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.ByteString;

/**
 * One call of a restore. It verifies the backup, closes all shards, loads them, compares what they
 * have, and opens them. All progress is stored in the shards, so any node can go on with it, and
 * two calls at once do no harm. Blocks.
 */
public final class Restore {
  private static final Logger LOG = LoggerFactory.getLogger(Restore.class);

  private static final int MAX_PASSES = 4;
  private static final String ERASURES = "Erased entities";
  private static final String START_AGAIN =
      "start a new cluster, with empty data directories, and restore in the place of `troupe init`. Nodes on a laptop need %s"
          .formatted(FoundingRule.SETTING);

  private final Destination destination;
  private final Catalog catalog;
  private final LongSupplier nowMillis;
  private final Job job;

  /**
   * Prepares the call.
   *
   * @param nowMillis the time of day
   */
  public Restore(Destination destination, BackupTarget source, LongSupplier nowMillis, Job job) {
    this.destination = destination;
    this.catalog = new Catalog(source);
    this.nowMillis = nowMillis;
    this.job = job;
  }

  /**
   * Restores a backup, or goes on with a restore that has begun.
   *
   * @param mayBegin whether the application is kept from the store, so that it has not seen it
   *     empty
   */
  public Backup run(BackupChoice choice, boolean mayBegin)
      throws IOException, InterruptedException {
    List<LoadStatus> before = statuses();
    requireUnused(before);
    Optional<LoadStatus> begun =
        before.stream().filter(status -> status.getStage() != Stage.EMPTY).findFirst();
    if (begun.isEmpty() && !mayBegin) {
      throw new Refusal(
          "the application on this node may have seen the store empty: " + START_AGAIN);
    }
    BackupChoice.Chosen chosen = choice.choose(catalog, begun.map(LoadStatus::getBackupId));
    chosen.requireNoneThat(it -> it.wasWhole() && begun.isEmpty());
    chosen.notice().ifPresent(it -> warn("The restore passes over a backup", it));
    Manifest backup = chosen.backup();
    if (begun.isPresent() && !begun.get().getBackupId().equals(Manifests.describe(backup).id())) {
      requireSame(backup, Manifests.hash(backup), begun.get());
    }
    if (backup.getNeedsLevel8() && !destination.supports(Feature.KEYS_BY_NAME)) {
      throw Refusal.belowLevel8("backup " + Manifests.describe(backup).id());
    }

    List<Manifest> later = catalog.lastSince(backup);
    opening(backup, later); // refuses now what could not be opened
    LaterErasures erasures = LaterErasures.after(backup, catalog);
    ChainReader records =
        ChainReader.verified(
            catalog,
            backup,
            erasures,
            destination.piecesAhead(),
            destination.maxCommandBytes(),
            job::report);
    ByteString content = chooseContent(backup, records, erasures);
    begun.ifPresent(status -> requireSame(backup, content, status));
    requireRoom(backup, records.largestBytes());

    job.beginChanges();
    Batches batches = load(records, content, close(backup, content));
    List<LoadStatus> loaded = statuses();
    for (int shard = 0; shard < loaded.size(); shard++) {
      if (!batches.isComplete(shard, loaded.get(shard))) {
        throw new IOException(
            "shard "
                + shard
                + " has other records than the backup, and stays closed. If this happens again, "
                + START_AGAIN);
      }
    }
    restoreAuditKey(backup.getAuditKey());
    open(content, opening(backup, later));
    return records.whole();
  }

  /** With the key, the lines that the old cluster has written can still be found. */
  private void restoreAuditKey(ByteString key) {
    if (!key.isEmpty() && !Blocking.await(destination.restoreAuditKey(key))) {
      warn(
          "Audit trail",
          "this cluster is below compatibility level 8, and cannot keep the key of the backup's"
              + " audit trail, so it cannot find the lines of the old cluster");
    }
  }

  /**
   * A pass ends early when nodes restart, or shards move. The next one leaves out what is there.
   */
  private Batches load(ChainReader records, ByteString content, List<LoadStatus> closed)
      throws IOException, InterruptedException {
    for (int pass = 1; ; pass++) {
      try {
        LoadPass next = new LoadPass(destination, content, pass == 1 ? closed : statuses());
        Batches loaded = next.run(records, job::report);
        if (!next.leftOut().isEmpty()) {
          warn(
              "Replicas",
              "some nodes have missed records, and receive snapshots from the others: %s. `troupe status` shows when they have caught up"
                  .formatted(String.join("; ", next.leftOut())));
        }
        return loaded;
      } catch (UnreadableBackupException changed) {
        throw new IOException(
            changed.getMessage()
                + ", although it was whole when the restore began. To take another backup, "
                + START_AGAIN
                + ". Otherwise put that object back",
            changed);
      } catch (LoadPass.MajorityLost lost) {
        if (pass == MAX_PASSES) {
          throw new IOException(
              lost.getMessage() + ". Remove that cause, and run the restore again: it goes on",
              lost);
        }
        LOG.info("The restore reads the backup again, because {}", lost.getMessage());
      }
    }
  }

  /**
   * Says how many ids are left out as erased after the backup. Returns a hash of all that is
   * loaded, by which the shards refuse a restore that goes on with other records.
   */
  private ByteString chooseContent(Manifest backup, ChainReader records, LaterErasures erasures) {
    erasures
        .whyIncomplete()
        .ifPresent(
            why -> warn(ERASURES, "the erasures that a later backup knows cannot be read: " + why));
    List<ByteString> erased = records.erasedLater();
    if (erased.isEmpty()) {
      return Manifests.hash(backup);
    }
    warn(
        ERASURES,
        "the restore leaves out the ids that were erased after this backup: " + erased.size());
    String all = HexFormat.of().formatHex(ByteString.copyFrom(erased).toByteArray());
    return Manifests.hash(backup).concat(IdHashes.of(all));
  }

  private void warn(String topic, String notice) {
    LOG.warn("{}: {}", topic, notice);
    job.report(new Progress(JobSummary.WARNING + notice, 0, 0));
  }

  private void requireRoom(Manifest backup, int recordBytes) {
    if (recordBytes > destination.maxCommandBytes() + StoreSettings.RECORD_EXCESS_BYTES) {
      throw new Refusal(
          ("backup %s has a record of %d bytes, but troupe.sharding.max-object-bytes is %d: give"
                  + " all nodes the limit of the old cluster")
              .formatted(
                  Manifests.describe(backup).id(), recordBytes, destination.maxCommandBytes()));
    }
  }

  private List<LoadStatus> statuses() {
    return askAll(destination::status);
  }

  /** Asks all shards at once, and returns their answers by number. */
  private List<LoadStatus> askAll(IntFunction<CompletionStage<LoadStatus>> ask) {
    return Blocking.await(Stages.all(IntStream.range(0, destination.shards()).mapToObj(ask)));
  }

  /** A node that does not wait for the restore may have written while shards were being closed. */
  private void requireUnused(List<LoadStatus> statuses) {
    if (statuses.stream().allMatch(status -> status.getStage() == Stage.RESTORED)) {
      throw new Refusal(
          "this cluster was restored from backup "
              + statuses.getFirst().getBackupId()
              + " already, and is in use. To restore again, "
              + START_AGAIN);
    } else if (statuses.stream().anyMatch(status -> status.getStage() == Stage.IN_USE)) {
      askAll(shard -> cancel(shard, statuses.get(shard)));
      throw new Refusal(
          "this cluster is not empty, and a restore overwrites nothing: " + START_AGAIN);
    }
  }

  private CompletionStage<LoadStatus> cancel(int shard, LoadStatus status) {
    return status.getStage() == Stage.LOADING
        ? destination.load(
            shard, Load.newBuilder().setBackup(status.getBackup()).setCancel(true).build())
        : CompletableFuture.completedStage(status);
  }

  private static void requireSame(Manifest backup, ByteString content, LoadStatus status) {
    if (status.getStage() == Stage.IN_USE || status.getBackup().equals(content)) {
      return;
    } else if (status.getBackup().startsWith(Manifests.hash(backup))) {
      throw new Refusal(
          "the source knows other erasures than when this restore began, so the shards may have"
              + " entities that are erased: "
              + START_AGAIN);
    }
    throw new Refusal(
        "the restore of another backup, "
            + status.getBackupId()
            + ", has begun in this cluster: restore that one from the same source, or "
            + START_AGAIN);
  }

  /** The first shard decides between two restores of different backups. */
  private List<LoadStatus> close(Manifest backup, ByteString content) {
    Load begin =
        Load.newBuilder()
            .setBackup(content)
            .setBegin(Manifests.describe(backup).id())
            .setIsBesideLog(true)
            .build();
    requireSame(backup, content, Blocking.await(destination.load(0, begin)));
    List<LoadStatus> closed = askAll(shard -> destination.load(shard, begin));
    requireUnused(closed);
    return closed;
  }

  /** The first shard decides the offsets for all. */
  private void open(ByteString content, Opening opening) throws IOException {
    Load.Builder open = Load.newBuilder().setBackup(content);
    LoadStatus first = Blocking.await(destination.load(0, open.setOpen(opening).build()));
    Load same = open.setOpen(first.getOpening()).build();
    if (!first.hasOpening()
        || !askAll(shard -> destination.load(shard, same)).stream()
            .allMatch(LoadStatus::hasOpening)) {
      throw new IOException("a shard has lost what it had loaded");
    }
  }

  /** Later backups know more of the offsets that were given out, such as after a clock's jump. */
  private Opening opening(Manifest backup, List<Manifest> later) {
    long now = nowMillis.getAsLong();
    try {
      return Stream.concat(Stream.of(backup), later.stream())
          .map(each -> RestoredOffsets.of(each.getMoment(), destination.shards(), now))
          .max(Comparator.comparingLong(Opening::getPassedOffset))
          .orElseThrow();
    } catch (ArithmeticException e) {
      throw new Refusal(
          "the offsets of this backup, or of a later one in its target, are too large for "
              + destination.shards()
              + " shards: restore it into a cluster with a lower troupe.sharding.shards");
    }
  }
}
