package io.troupe.persistence.plugin;

import io.troupe.persistence.internal.pekko.RecoveryMessages;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.PartialFunction;
import scala.concurrent.Future;
import scala.runtime.BoxedUnit;

/**
 * A journal for Pekko 1 and Pekko 2, whose plugin methods differ in their return types. The JVM
 * tells methods apart by those, and the compiler writes a bridge for each. Applications do not need
 * this class.
 */
public abstract class PortableJournal extends AsyncWriteJournal implements JournalOfPekko2 {
  protected PortableJournal() {}

  /** Does the work of {@link #doAsyncWriteMessages}. */
  protected abstract Future<Iterable<Optional<Exception>>> writeEvents(
      Iterable<AtomicWrite> writes);

  /** Does the work of {@link #doAsyncDeleteMessagesTo}. */
  protected abstract Future<Void> deleteEvents(String persistenceId, long to);

  /** Does the work of {@link #doAsyncReplayMessages}. */
  protected abstract Future<Void> replayEvents(
      String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay);

  /** Does the work of {@link #doAsyncReadHighestSequenceNr}. */
  protected abstract Future<Long> readHighestSequenceNr(String persistenceId, long from);

  @Override
  public final PortableFuture<Iterable<Optional<Exception>>> doAsyncWriteMessages(
      Iterable<AtomicWrite> writes) {
    return new PortableFuture<>(writeEvents(writes));
  }

  @Override
  public final PortableFuture<Void> doAsyncDeleteMessagesTo(String persistenceId, long to) {
    return new PortableFuture<>(deleteEvents(persistenceId, to));
  }

  @Override
  public final PortableFuture<Void> doAsyncReplayMessages(
      String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay) {
    return new PortableFuture<>(replayEvents(persistenceId, from, to, max, replay));
  }

  @Override
  public final PortableFuture<Long> doAsyncReadHighestSequenceNr(String persistenceId, long from) {
    return new PortableFuture<>(readHighestSequenceNr(persistenceId, from));
  }

  /** Troupe's journals pace their replays themselves, so they decline the batches of Pekko 2. */
  @Override
  public final void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
    if (!RecoveryMessages.asksForBatches(message)) {
      super.aroundReceive(receive, message);
    }
  }
}
