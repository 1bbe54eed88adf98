package io.troupe.simulator.raft;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.SnapshotFile;
import io.troupe.simulator.ShellBug;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A model of a node's snapshot store. What is {@link #save saved} stays; what is still being
 * written or received is lost in a crash. How long a save takes is the caller's business.
 */
final class SavedSnapshots {
  /** The store's answer to a chunk. */
  record Progress(SnapshotFile file, long nextOffset, Optional<Bytes> toSave) {}

  private record Saved(LogPosition position, Bytes bytes) {}

  private final Set<ShellBug> shellBugs;
  private final List<Saved> saved = new ArrayList<>();
  private final List<Saved> unreadable = new ArrayList<>();
  private @Nullable SnapshotFile receiving;
  private ByteArrayOutputStream received = new ByteArrayOutputStream();
  private boolean receivedAll;

  SavedSnapshots(Set<ShellBug> shellBugs) {
    this.shellBugs = shellBugs;
  }

  /** {@code bytes} are durable now. */
  void save(LogPosition position, Bytes bytes) {
    saved.removeIf(each -> each.position.equals(position));
    saved.add(new Saved(position, bytes));
  }

  boolean exists(LogPosition position) {
    return saved.stream().anyMatch(each -> each.position.equals(position));
  }

  /** Returns the bytes of the snapshot, if it exists and can be read. */
  Optional<Bytes> read(LogPosition position) {
    return saved.stream()
        .filter(each -> each.position.equals(position) && !unreadable.contains(each))
        .map(Saved::bytes)
        .findAny();
  }

  /** Makes all snapshots that are saved now unreadable. */
  void spoil() {
    unreadable.addAll(saved);
  }

  void mend() {
    unreadable.clear();
  }

  void deleteBefore(long index) {
    saved.removeIf(each -> each.position.index() < index);
  }

  /** Takes a chunk if it goes on where the last one of its file ended. */
  Progress receive(SnapshotFile file, long offset, Bytes chunk) {
    if (!isReceiving(file)) {
      if (offset != 0) {
        return new Progress(file, 0, Optional.empty());
      }
      receiving = file;
      received = new ByteArrayOutputStream();
      receivedAll = false;
    }
    if (receivedAll || offset != received.size()) {
      return new Progress(file, received.size(), Optional.empty());
    }
    received.writeBytes(chunk.sharedArray());
    receivedAll = received.size() == file.lengthBytes();
    return new Progress(
        file,
        received.size(),
        receivedAll ? Optional.of(Bytes.wrap(received.toByteArray())) : Optional.empty());
  }

  private boolean isReceiving(SnapshotFile file) {
    return shellBugs.contains(ShellBug.MIXES_SNAPSHOTS)
        ? receiving != null && receiving.position().equals(file.position())
        : file.equals(receiving);
  }

  /** Forgets what was not saved yet. Returns whether a received snapshot is lost. */
  boolean crash() {
    boolean lost = received.size() > 0 && receiving != null && !exists(receiving.position());
    stopReceiving();
    return lost;
  }

  /** Forgets what was received of a snapshot that is not saved. */
  void stopReceiving() {
    receiving = null;
    received = new ByteArrayOutputStream();
    receivedAll = false;
  }
}
