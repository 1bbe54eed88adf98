package io.troupe.simulator.actors;

import io.troupe.persistence.database.StateDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.persistence.PersistentRepr;

/**
 * A node's disk as one process has it, which gets it as a part of its setup. What the process's
 * actors write after its end is lost, and they never hear of it.
 */
final class MountedDisk extends Setup {
  private final NodeDisk disk;
  private StateDatabase states;
  private boolean wasOpened;
  private boolean isOver;

  MountedDisk(NodeDisk disk) {
    this.disk = disk;
    this.states = disk.states().open();
  }

  /** Completes when the events of one persistent actor are durable. */
  CompletionStage<Done> write(String persistenceId, List<PersistentRepr> events) {
    return isOver ? new CompletableFuture<>() : disk.of(persistenceId).write(events);
  }

  void deleteTo(String persistenceId, long sequenceNr) {
    if (!isOver) {
      disk.of(persistenceId).deleteTo(sequenceNr);
    }
  }

  /** Returns what a persistent actor has stored, to be read. */
  DiskLog of(String persistenceId) {
    return disk.of(persistenceId);
  }

  /** Opens the states of the node's groups, for the first time or again. */
  StateDatabase openStates() throws IOException {
    boolean isAgain = wasOpened;
    wasOpened = true;
    if (!isOver) {
      disk.states().damage().onOpening();
      states = isAgain ? disk.states().openAgain() : states;
    }
    return states;
  }

  void verifyStates(byte[] prefix) throws IOException {
    if (!isOver) {
      disk.states().verify(prefix);
    }
  }

  /** Gives the node a database with some of its states. An empty directory stands for the last. */
  void rebuildStates(List<byte[]> prefixes, Path aside) throws IOException {
    if (!isOver) {
      disk.states().rebuild(prefixes);
      Files.createDirectories(aside);
    }
  }

  /** The process has ended. */
  void end() {
    isOver = true;
  }
}
