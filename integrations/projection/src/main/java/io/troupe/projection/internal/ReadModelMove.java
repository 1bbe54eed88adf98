package io.troupe.projection.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.spi.ProjectionSlot;
import io.troupe.sharding.spi.StoredProjections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Moves the rows of a read model, and then the offsets of its workers. No offset is stored before
 * all rows are, so one stored offset proves that the rows have moved.
 */
public final class ReadModelMove {
  private static final int WORKERS_AT_ONCE = 16;

  private record Worker(ProjectionSlot slot, Object offset) {}

  private final ActorSystem<?> system;
  private final List<Worker> workers;
  private final String hashOfOffsets;

  public ReadModelMove(
      ActorSystem<?> system, StoredProjections store, Map<ProjectionId, ?> offsets) {
    if (offsets.isEmpty()) {
      throw new IllegalArgumentException("no offset is given: give one for each worker");
    }
    offsets.values().forEach(ProjectionSlot::requireStorable);
    this.system = system;
    this.workers =
        offsets.entrySet().stream()
            .map(it -> new Worker(store.slot(it.getKey().name(), it.getKey().key()), it.getValue()))
            .toList();
    this.hashOfOffsets =
        hash(
            offsets.entrySet().stream()
                .map(it -> it.getKey().name() + "|" + it.getKey().key() + "|" + it.getValue())
                .sorted()
                .collect(Collectors.joining("\n")));
  }

  private static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
  }

  /** Returns the key of a row. At other offsets the row has other values, and so another key. */
  public String keyOf(String row) {
    return "moved-row-" + hash(hashOfOffsets + row);
  }

  /** Does what earlier calls, on any node, have left to do. */
  public CompletionStage<Done> run(Supplier<CompletionStage<Done>> moveRows) {
    return forEach(worker -> worker.slot().hasMovedIn())
        .thenCompose(moved ->
            moved.contains(true)
                ? CompletableFuture.completedStage(Done.getInstance())
                : forEach(worker -> worker.slot().beginMove())
                    .thenComposeAsync(held -> moveRows.get(), system.executionContext()))
        .thenCompose(rows -> forEach(worker -> worker.slot().endMove(worker.offset())))
        .thenApply(stored -> Done.getInstance());
  }

  private <T> CompletionStage<List<T>> forEach(Function<Worker, CompletionStage<T>> step) {
    return Source.from(workers).mapAsync(WORKERS_AT_ONCE, step).runWith(Sink.seq(), system);
  }
}
