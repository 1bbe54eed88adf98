package io.troupe.simulator.actors;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/** The journal plugin of simulated nodes: Pekko Persistence on a {@link MountedDisk}. */
public final class DiskJournal extends AsyncWriteJournal {
  private final MountedDisk disk =
      context()
          .system()
          .settings()
          .setup()
          .get(MountedDisk.class)
          .orElseThrow(() -> new IllegalStateException("this ActorSystem has no simulated disk"));

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    List<PersistentRepr> events = new ArrayList<>();
    List<Optional<Exception>> accepted = new ArrayList<>();
    for (AtomicWrite write : writes) {
      for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
        events.add(EventOnDisk.store(event, context().system()));
      }
      accepted.add(Optional.empty());
    }
    return FutureConverters.asScala(
        disk.write(writes.iterator().next().persistenceId(), events).thenApply(done -> accepted));
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long toSequenceNr) {
    disk.deleteTo(persistenceId, toSequenceNr);
    return FutureConverters.asScala(CompletableFuture.<Void>completedFuture(null));
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay) {
    return FutureConverters.asScala(
        disk.of(persistenceId)
            .read()
            .thenAccept(events ->
                events.stream()
                    .filter(event -> event.sequenceNr() >= from && event.sequenceNr() <= to)
                    .limit(max)
                    .map(event -> EventOnDisk.load(event, context().system()))
                    .forEach(replay)));
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long from) {
    DiskLog log = disk.of(persistenceId);
    return FutureConverters.asScala(log.read().thenApply(events -> log.highestSequenceNr()));
  }
}
