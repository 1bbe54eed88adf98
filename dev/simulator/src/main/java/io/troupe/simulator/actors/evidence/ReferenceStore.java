package io.troupe.simulator.actors.evidence;

import io.troupe.protocols.Frame;
import io.troupe.sharding.internal.backup.restore.ChainReader;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.SavedReceipt;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The content of the store at each moment, by the commits of all its shards, and the checks of that
 * content.
 */
public final class ReferenceStore {
  /**
   * The facts of the nodes that the reference needs.
   *
   * @param limits see {@link io.troupe.actors.spi.Surroundings#limit}
   * @param latestTimeOfDay the latest that any node has had, in milliseconds since 1970
   */
  public record Setup(
      int shards,
      IntUnaryOperator limits,
      Duration keyRetention,
      Clocks clocks,
      LongSupplier latestTimeOfDay) {}

  private final Findings findings;
  private final Consumer<Commit> watcher;
  private final List<ReferenceShard> shards;
  private final RowLifetimes rows;
  private final LeaseTenures leases;
  private final OffsetPromises offsets;
  private final RepeatedRequests requests;
  private final HeldStates held;

  /**
   * @param watcher gets each command after the checks
   */
  public ReferenceStore(Setup setup, Findings findings, Consumer<Commit> watcher) {
    this.findings = findings;
    this.watcher = watcher;
    this.shards =
        IntStream.range(0, setup.shards())
            .mapToObj(it -> new ReferenceShard(it, setup.shards(), setup.limits()))
            .toList();
    this.rows =
        new RowLifetimes(setup.clocks(), setup.latestTimeOfDay(), setup.keyRetention(), findings);
    this.leases = new LeaseTenures(setup.clocks(), findings);
    this.offsets = new OffsetPromises(findings);
    this.requests = new RepeatedRequests(findings);
    this.held = new HeldStates(setup.shards());
  }

  /** Takes each frame of a shard once, in order. */
  public void committed(int shard, Frame frame) {
    if (frame.kind() != Frame.Kind.COMMANDS) {
      return;
    }
    try {
      shards.get(shard).apply(frame, this::check);
    } catch (RuntimeException thrown) { // it would only restart the replica that has committed
      findings.require(
          false,
          "I20",
          "the reference of shard %d fails at %s with %s at %s",
          shard,
          frame,
          thrown,
          Stream.of(thrown.getStackTrace()).limit(5).toList());
    }
  }

  /** Takes each step that a restore sends to any replica of a shard. */
  public void loadBesideLog(int shard, ReplicaLoad step) {
    shards.get(shard).loadBesideLog(step);
  }

  private void check(Commit commit) {
    if (requests.isFirst(commit) && commit.command().hasErase()) {
      checkErasure(commit);
    }
    rows.committed(commit);
    leases.committed(commit);
    offsets.committed(commit);
    held.committed(commit, shards.get(commit.shard())::state);
    watcher.accept(commit);
  }

  /** G10: the last step of an erasure has left no record of the id. */
  private void checkErasure(Commit commit) {
    if (commit.reply().hasDone() && !commit.reply().getDone().getHasMoreRows()) {
      String id = commit.command().getErase().getPersistenceId();
      List<BackupRecord.BodyCase> left =
          shards.get(commit.shard()).state().records().stream()
              .filter(it -> !it.hasRemembered() && ChainReader.keyOf(it).equals(id))
              .map(BackupRecord::getBodyCase)
              .toList();
      findings.require(left.isEmpty(), "G10", "the erasure of %s is done, and leaves %s", id, left);
    }
  }

  public LeaseTenures leases() {
    return leases;
  }

  public OffsetPromises offsets() {
    return offsets;
  }

  /** Returns all records of the store. */
  public List<BackupRecord> now() {
    return recordsOf(shards.stream().map(ReferenceShard::state).toList());
  }

  /** Returns all records at a cut; empty unless the cut has held all shards at one moment. */
  public Optional<List<BackupRecord>> at(long cut) {
    return held.at(cut).map(ReferenceStore::recordsOf);
  }

  /** Returns all records that a restore has loaded; empty unless it has opened all shards. */
  public Optional<List<BackupRecord>> restored() {
    return held.atOpening().map(ReferenceStore::recordsOf);
  }

  /** Returns whether a receipt has expired. No increment of a backup says so. */
  public boolean hasExpired(SavedReceipt receipt) {
    return rows.hasExpired(receipt);
  }

  private static List<BackupRecord> recordsOf(List<ShardState> states) {
    return states.stream().flatMap(it -> it.records().stream()).toList();
  }
}
