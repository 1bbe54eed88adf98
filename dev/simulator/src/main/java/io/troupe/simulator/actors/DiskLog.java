package io.troupe.simulator.actors;

import io.troupe.simulator.DiskProfile;
import io.troupe.simulator.Loss;
import io.troupe.simulator.SimulatedJournal;
import io.troupe.simulator.VirtualTime;
import io.troupe.simulator.WriteHooks;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.PersistentRepr;

/** The events of one persistent actor in the journal of a simulated node. */
final class DiskLog {
  /** Is told what the disk holds, whether or not the writer hears of it. */
  interface Watcher {
    default void durable(Object event) {}

    /** The last events are deleted. */
    default void emptied() {}
  }

  private final Watcher watcher;
  private final SimulatedJournal<PersistentRepr> journal;
  private final WriteHooks hooks;
  private final TreeMap<Long, CompletableFuture<Done>> writes = new TreeMap<>();
  private long lastWrite;
  private long highestSequenceNr;
  private boolean hasRefusedToBeRead;

  DiskLog(
      VirtualTime time,
      DiskProfile profile,
      RandomGenerator random,
      WriteHooks hooks,
      Watcher watcher) {
    this.watcher = watcher;
    this.hooks = hooks;
    this.journal = new SimulatedJournal<>(time, profile, random, Set.of(), new Owner());
  }

  SimulatedJournal<PersistentRepr> journal() {
    return journal;
  }

  /** Completes when the events are durable. */
  CompletionStage<Done> write(List<PersistentRepr> events) {
    CompletableFuture<Done> written = new CompletableFuture<>();
    writes.put(++lastWrite, written);
    journal.append(lastWrite, events);
    events.forEach(event -> hooks.run(event.payload()));
    return written;
  }

  /** Completes with all events that are stored, when nothing is being written any more. */
  CompletionStage<List<PersistentRepr>> read() {
    journal.reopenIfFailed();
    CompletableFuture<List<PersistentRepr>> read = new CompletableFuture<>();
    journal.whenSettled(() -> {
      String refusal = journal.refusesToBeRead();
      if (refusal.isEmpty()) {
        read.complete(List.copyOf(journal.events()));
      } else {
        hasRefusedToBeRead = true;
        read.completeExceptionally(new IOException(refusal));
      }
    });
    return read;
  }

  /** Returns whether the present process had a reason to stop its replica for good. */
  boolean hasRefusedToBeRead() {
    return hasRefusedToBeRead;
  }

  long highestSequenceNr() {
    return highestSequenceNr;
  }

  void deleteTo(long sequenceNr) {
    long count = journal.events().stream().filter(e -> e.sequenceNr() <= sequenceNr).count();
    journal.deleteFirst((int) count);
    if (count > 0 && journal.events().isEmpty()) {
      watcher.emptied();
    }
  }

  /** All that was written is gone. */
  void wipe() {
    journal.wipe();
    highestSequenceNr = 0;
  }

  /** Returns what brings back all that is durable now. */
  Runnable copy() {
    List<PersistentRepr> events = List.copyOf(journal.events());
    long highest = highestSequenceNr;
    return () -> {
      journal.replaceBy(events);
      highestSequenceNr = highest;
    };
  }

  /** The process has ended: nobody waits any more. */
  int crash(Loss loss) {
    int lost = journal.crash(loss);
    writes.clear();
    hasRefusedToBeRead = false;
    return lost;
  }

  private final class Owner implements SimulatedJournal.Owner<PersistentRepr> {
    @Override
    public void durable(List<PersistentRepr> events) {
      events.forEach(event -> watcher.durable(((EventOnDisk) event.payload()).wrapped()));
      events.forEach(event -> highestSequenceNr = Math.max(highestSequenceNr, event.sequenceNr()));
    }

    @Override
    public void synced(long write) {
      while (!writes.isEmpty() && writes.firstKey() <= write) {
        writes.pollFirstEntry().getValue().complete(Done.getInstance());
      }
    }

    @Override
    public void writeFailed(String why) {
      List<CompletableFuture<Done>> failed = List.copyOf(writes.values());
      writes.clear();
      failed.forEach(write -> write.completeExceptionally(new IOException(why)));
    }
  }
}
