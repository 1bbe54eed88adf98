package io.troupe.actors;

import io.troupe.protocols.raft.LogEvent.FrameAppended;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.jdk.javaapi.CollectionConverters;

/** An empty journal on a disk that hangs as soon as a frame of the log is written. */
public final class StalledJournal extends AsyncWriteJournal {
  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(
      Iterable<AtomicWrite> messages) {
    List<Optional<Exception>> accepted = new ArrayList<>();
    for (AtomicWrite write : messages) {
      if (CollectionConverters.asJava(write.payload()).stream()
          .anyMatch(event -> event.payload() instanceof FrameAppended)) {
        return Promise.<Iterable<Optional<Exception>>>apply().future();
      }
      accepted.add(Optional.empty());
    }
    return Futures.successful(accepted);
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long toSequenceNr) {
    return Futures.successful(null);
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay) {
    return Futures.successful(null);
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long from) {
    return Futures.successful(0L);
  }
}
