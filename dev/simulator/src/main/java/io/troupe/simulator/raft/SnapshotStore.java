package io.troupe.simulator.raft;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.SnapshotFile;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.World;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Takes, receives and serves a node's snapshots, in virtual time. */
final class SnapshotStore {
  private static final int ONE_IN_TEN = 10;

  private final World world;
  private final Invariants invariants;
  private final RaftNode node;
  private final BooleanSupplier diskFull;
  private final SavedSnapshots saved;
  private final RandomGenerator random;

  /** States that are sent without being saved, as a state on disk is. */
  private final Map<LogPosition, Bytes> frozen = new HashMap<>();

  private int saving;

  SnapshotStore(RaftSetup setup, RaftNode node, BooleanSupplier diskFull) {
    this.diskFull = diskFull;
    this.world = setup.world();
    this.invariants = setup.invariants();
    this.node = node;
    this.saved = new SavedSnapshots(world.shellBugs());
    this.random = world.seed().stream("snapshots of " + node.id());
  }

  /** Returns the bytes of the snapshot, if it exists and can be read. */
  Optional<Bytes> read(LogPosition position) {
    return saved.read(position);
  }

  /** Does the same, and also finds a state that was frozen to be sent. */
  Optional<Bytes> readToSend(LogPosition position) {
    return Optional.ofNullable(frozen.get(position)).or(() -> read(position));
  }

  /** Keeps the machine's present state until the replica stops. */
  void freeze(LogPosition position, ListMachine machine) {
    frozen.computeIfAbsent(position, any -> machine.snapshot(random));
  }

  boolean exists(LogPosition position) {
    return saved.exists(position);
  }

  void spoil() {
    saved.spoil();
  }

  void mend() {
    saved.mend();
  }

  void take(LogPosition position, ListMachine machine) {
    if (random.nextInt(ONE_IN_TEN) == 0 || diskFull.getAsBoolean()) {
      node.inThisLife(syncNanos(), () -> node.deliver(new RaftInput.SnapshotFailed()));
      return;
    }
    save(
        position,
        machine.snapshot(random),
        () -> {
          world.coverage().count(Sometimes.SNAPSHOT_TAKEN);
          node.deliver(new RaftInput.SnapshotTaken(position, 0));
        });
  }

  /**
   * Stores a chunk. Without space for it, the chunk gets no answer, and the chunks before it are
   * forgotten.
   */
  void receive(SnapshotFile file, long offset, Bytes chunk) {
    if (diskFull.getAsBoolean()) {
      saved.stopReceiving();
      return;
    }
    SavedSnapshots.Progress progress = saved.receive(file, offset, chunk);
    if (progress.toSave().isPresent()) {
      save(file.position(), progress.toSave().get(), () -> answer(progress, true));
    } else {
      boolean complete = saved.exists(file.position());
      node.inThisLife(0, () -> answer(progress, complete));
    }
  }

  void deleteBefore(long index) {
    saved.deleteBefore(index);
    invariants.snapshotsDeletedBefore(node.id(), index);
  }

  /** Deletes everything. */
  void wipe() {
    saved.deleteBefore(Long.MAX_VALUE);
    invariants.snapshotsDeletedBefore(node.id(), Long.MAX_VALUE);
  }

  /** Loses the snapshots that were not saved yet. */
  void crash() {
    if (saved.crash() || saving > 0) {
      world.coverage().count(Sometimes.SNAPSHOT_LOST_IN_CRASH);
    }
    saving = 0;
    frozen.clear();
  }

  private void answer(SavedSnapshots.Progress progress, boolean complete) {
    node.deliver(
        new RaftInput.SnapshotChunkStored(progress.file(), progress.nextOffset(), complete));
  }

  private void save(LogPosition position, Bytes bytes, Runnable then) {
    saving++;
    node.inThisLife(
        syncNanos(),
        () -> {
          saving--;
          saved.save(position, bytes);
          ListMachine contents = new ListMachine();
          contents.restore(bytes);
          node.trace("snapshot saved", position);
          invariants.snapshotSaved(node.id(), position, contents);
          then.run();
        });
  }

  private long syncNanos() {
    return 2 * world.disk().syncNanos(random);
  }
}
