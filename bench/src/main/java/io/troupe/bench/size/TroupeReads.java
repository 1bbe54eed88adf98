package io.troupe.bench.size;

import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.Waiting;
import java.util.Arrays;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateStore;
import org.apache.pekko.stream.javadsl.Source;

/** Reads a {@link Dataset} from Troupe by Persistence Query, and returns checksums. */
final class TroupeReads {
  private static final int LAST_SLICE = 1_023;
  private static final int SAMPLED_STATES = 200;

  private final ActorSystem<?> system;
  private final Dataset data;
  private final ReplicatedReadJournal journal;

  TroupeReads(ActorSystem<?> system, Dataset data) {
    this.system = system;
    this.data = data;
    this.journal =
        PersistenceQuery.get(system)
            .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
  }

  long all(long limit) {
    return sumOf(
            journal
                .<Document>currentEventsBySlices(Dataset.TYPE, 0, LAST_SLICE, Offset.noOffset())
                .take(limit)
                .map(it ->
                    data.checksumOf(it.persistenceId(), it.sequenceNr(), it.getEvent().bytes())))
        .toCompletableFuture()
        .join();
  }

  long tags(int count, long limit) {
    return sumOf(Source.range(0, count - 1).mapAsyncUnordered(Side.JOBS, tag -> tag(tag, limit)))
        .toCompletableFuture()
        .join();
  }

  private CompletionStage<Long> tag(int tag, long limit) {
    return sumOf(
        journal
            .currentEventsByTag(Dataset.tag(tag), Offset.noOffset())
            .take(limit)
            .map(it ->
                data.checksumOf(
                    it.persistenceId(), it.sequenceNr(), ((Document) it.event()).bytes())));
  }

  private CompletionStage<Long> sumOf(Source<Long, NotUsed> numbers) {
    return numbers.runFold(0L, Long::sum, system);
  }

  void checkStates() {
    DurableStateStore<?> states =
        DurableStateStoreRegistry.get(system)
            .getDurableStateStoreFor(DurableStateStore.class, "troupe.sharding.durable-state");
    for (int entity : Arrays.stream(data.withStates()).limit(SAMPLED_STATES).toArray()) {
      Object found = Waiting.get(states.getObject(Dataset.stateId(entity))).value().orElse(null);
      if (!(found instanceof Document(byte[] bytes) && Arrays.equals(bytes, data.state(entity)))) {
        throw new IllegalStateException(Dataset.stateId(entity) + " has another durable state");
      }
    }
  }
}
