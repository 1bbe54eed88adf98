package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.restore.Batch;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.restore.Opening;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits.Trait;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.sharding.internal.shard.machine.records.RecentChanges;
import io.troupe.sharding.internal.shard.machine.records.Replies;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;

/**
 * A shard's side of a restore. From its beginning until the shard is opened, all reads and writes
 * of data are refused. Records are counted, so each is loaded once and in order, whoever sends it
 * and however often. Not thread-safe.
 */
public final class Loading {
  private final ShardKeys keys;
  private final Overlay overlay;
  private final Counters counters;
  private final Digest digest;
  private final RecentChanges recent;
  private final LoadedRecords records;
  private final ReplicaLoading besideLog;

  /** The default until a restore begins. */
  private LoadStatus status = LoadStatus.getDefaultInstance();

  public Loading(
      ShardKeys keys,
      StateDatabase database,
      Overlay overlay,
      Counters counters,
      Digest digest,
      RecentChanges recent,
      LoadedRecords records) {
    this.keys = keys;
    this.overlay = overlay;
    this.counters = counters;
    this.digest = digest;
    this.recent = recent;
    this.records = records;
    this.besideLog = new ReplicaLoading(keys, database, overlay, counters, digest, records);
  }

  /** Takes the status that is stored. */
  public void read() {
    status =
        overlay.get(keys.loadStatus(), LoadStatus.parser()).orElse(LoadStatus.getDefaultInstance());
    besideLog.read();
  }

  /** Returns whether a command must wait. A command in pieces waits only when it is whole. */
  public boolean defers(Command command) {
    return isLoading() && CommandTraits.has(command, Trait.WAITS_FOR_RESTORE);
  }

  /** Returns whether a query must wait. */
  public boolean defers(Query query) {
    return isLoading() && !query.hasLoadStatus() && !query.hasCalls();
  }

  /** Returns whether a restore has begun, and has not opened the shard yet. */
  public boolean isLoading() {
    return status.getStage() == LoadStatus.Stage.LOADING;
  }

  /** Returns the answer to what must wait. */
  public Reply refusal() {
    return Replies.refused(
        Refused.Reason.RESTORING,
        "backup "
            + status.getBackupId()
            + " is being restored. If that was interrupted, run `troupe backup restore SOURCE`"
            + " again");
  }

  public Reply status() {
    return Reply.newBuilder()
        .setLoadStatus(
            isInUse() ? status.toBuilder().setStage(LoadStatus.Stage.IN_USE).build() : status)
        .build();
  }

  private boolean isInUse() {
    return status.getStage() == LoadStatus.Stage.EMPTY
        && keys.kindsOfData().anyMatch(kind -> overlay.firstKey(kind, kind).isPresent());
  }

  public Reply apply(Load load) {
    if (load.hasBegin()) {
      begin(load);
    } else if (fits(load)) {
      switch (load.getStepCase()) {
        case BATCH -> load(load.getBatch());
        case OPEN -> open(load.getOpen());
        case CANCEL -> cancel();
        case ADOPT -> adopt(load.getAdopt());
        case BEGIN, STEP_NOT_SET ->
            throw new IllegalStateException(
                "a command of a later release of Troupe: upgrade this node");
      }
    }
    return status();
  }

  /** Until the log has adopted what was loaded beside it, no command may depend on that. */
  private boolean fits(Load load) {
    return isLoading()
        && load.getBackup().equals(status.getBackup())
        && (load.hasCancel() || load.hasAdopt() == status.getIsBesideLog());
  }

  private void begin(Load load) {
    if (status.getStage() == LoadStatus.Stage.EMPTY && !isInUse()) {
      put(
          status.toBuilder()
              .setStage(LoadStatus.Stage.LOADING)
              .setBackup(load.getBackup())
              .setBackupId(load.getBegin())
              .setIsBesideLog(load.getIsBesideLog()));
    }
  }

  private void load(Batch batch) {
    ReplicaStatus.Builder loaded = loadedByLog();
    records.load(batch, loaded);
    if (loaded.getRecords() > status.getRecords()) {
      put(status.toBuilder().setRecords(loaded.getRecords()).setChecksum(loaded.getChecksum()));
    }
  }

  private ReplicaStatus.Builder loadedByLog() {
    return ReplicaStatus.newBuilder()
        .setRecords(status.getRecords())
        .setChecksum(status.getChecksum());
  }

  /**
   * Takes a step beside the log.
   *
   * @param write writes the overlay
   */
  public ReplicaStatus load(ReplicaLoad step, Runnable write) {
    if (!step.getBackup().equals(status.getBackup())) {
      return ReplicaStatus.newBuilder().setIsPending(true).build();
    }
    return status.getIsBesideLog()
        ? besideLog.load(step, write)
        : loadedByLog().setIsConfirmed(true).build();
  }

  private void adopt(ReplicaStatus confirmed) {
    besideLog.end(confirmed);
    put(
        status.toBuilder()
            .clearIsBesideLog()
            .setRecords(confirmed.getRecords())
            .setChecksum(confirmed.getChecksum()));
  }

  private void open(Opening opening) {
    while (records.packSome()) {
      // Only a small restore of an earlier release, through the log, leaves events unpacked.
    }
    counters.pass(opening.getPassedOffset());
    counters.shiftBy(opening.getClockShift());
    recent.stop(); // it has not seen what was loaded
    put(status.toBuilder().setStage(LoadStatus.Stage.RESTORED).setOpening(opening));
  }

  private void cancel() {
    if (status.getRecords() == 0) {
      status = LoadStatus.getDefaultInstance();
      overlay.delete(keys.loadStatus());
    }
  }

  private void put(LoadStatus.Builder next) {
    status = next.build();
    byte[] value = status.toByteArray();
    digest.add(value);
    overlay.put(keys.loadStatus(), value);
  }
}
