package io.troupe.persistence.plugin;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;

/** The methods of a journal, as Pekko 2 calls them. */
interface JournalOfPekko2 {
  CompletionStage<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes);

  CompletionStage<Void> doAsyncDeleteMessagesTo(String persistenceId, long to);

  CompletionStage<Void> doAsyncReplayMessages(
      String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay);

  CompletionStage<Long> doAsyncReadHighestSequenceNr(String persistenceId, long from);
}
