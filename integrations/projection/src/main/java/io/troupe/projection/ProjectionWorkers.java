package io.troupe.projection;

import io.troupe.projection.internal.RangeHost;
import io.troupe.projection.internal.ReadModelMove;
import io.troupe.projection.internal.pekko.ProjectionContract;
import io.troupe.projection.internal.pekko.StoredProjection;
import io.troupe.projection.internal.pekko.UsersCode;
import io.troupe.sharding.spi.ProjectionSlot;
import io.troupe.sharding.spi.StoredProjections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.InvalidActorNameException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.stream.Graph;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Keeps the workers of {@link ReplicatedProjection}s running in the cluster, for Java and Scala. A
 * worker runs on the leader of a shard. When that node fails, the next leader starts the worker at
 * once. The old worker can then store no offset, but its handler may still get envelopes for a
 * moment, unless the projection is at most once.
 *
 * <p>Call {@code init} or {@code initBySlices} once for each name, on every node that holds shards.
 * Thread-safe.
 */
public final class ProjectionWorkers {
  private static final int MAX_WORKERS = 1024;
  private static final int ROWS_AT_ONCE = 32;

  private final ActorSystem<?> system;
  private final StoredProjections store;

  private ProjectionWorkers(ActorSystem<?> system) {
    ProjectionContract.check(system);
    this.system = system;
    this.store = new StoredProjections(system);
  }

  /** Returns the workers of {@code system}, and starts this node's shards if need be. */
  public static ProjectionWorkers get(ActorSystem<?> system) {
    return new ProjectionWorkers(system);
  }

  /**
   * Runs a fixed number of workers, such as one for each tag.
   *
   * @param name 1 to 100 letters, digits, {@code -}, {@code _} or {@code .}
   * @param projection makes the projection of the worker with a number, from 0, each time that it
   *     starts. It must use {@link ReplicatedProjection}, and give each worker another id
   * @throws IllegalArgumentException if the name is wrong or in use, or the number is not from 1 to
   *     1,024
   */
  public void init(String name, int workers, IntFunction<Projection<?>> projection) {
    if (workers < 1 || workers > MAX_WORKERS) {
      throw new IllegalArgumentException(
          "the number of workers is %d: give 1 to %d".formatted(workers, MAX_WORKERS));
    }
    start(
        ProjectionBehavior.Command.class,
        name,
        workers,
        number -> worker(name, number, projection),
        ProjectionBehavior.stopMessage());
    store.noteWorkers(name, workers);
  }

  /**
   * A projection that cannot be made has no id, so its failure is listed under the worker's number.
   */
  private Behavior<ProjectionBehavior.Command> worker(
      String name, int number, IntFunction<Projection<?>> projection) {
    ProjectionSlot unstarted = store.slot(name, "unstarted-worker-" + number);
    try {
      Projection<?> made = StoredProjection.require(UsersCode.call(() -> projection.apply(number)));
      ProjectionId id = made.projectionId();
      store.noteWorker(name, number, store.slot(id.name(), id.key()));
      unstarted.removeIfOnlyFailed();
      return ProjectionBehavior.create(made);
    } catch (Exception failure) { // Scala code throws checked exceptions, too
      unstarted.fail(failure);
      store.noteWorker(name, number, unstarted);
      throw failure;
    }
  }

  /**
   * Runs one worker for each range of the 1,024 slices.
   *
   * @param name as for {@link #init}
   * @param firstRanges the number of ranges, from 1 to 256, if the projection has never run. From
   *     then on the store has the number, and {@link #changeRanges} changes it
   * @param projection makes the projection of a range, each time that its worker starts. It must
   *     use {@link ReplicatedProjection}, with the id and the slices of the range
   * @throws IllegalArgumentException if the name is wrong or in use, or the number is wrong
   */
  public void initBySlices(
      String name, int firstRanges, Function<SliceRange, Projection<?>> projection) {
    StoredProjections.requireRanges(firstRanges);
    RangeHost.Setup setup =
        new RangeHost.Setup(
            store,
            name,
            firstRanges,
            (id, min, max) -> projection.apply(new SliceRange(id, min, max)));
    start(
        RangeHost.Command.class,
        name,
        RangeHost.COUNT,
        number -> RangeHost.create(setup, number),
        RangeHost.STOP);
    store.noteRanges(name);
  }

  /**
   * Divides the slices of a projection anew, while it runs. Call it on any one node. The old
   * workers store their offsets and end, and the new ones go on from there within about a second.
   * No event is skipped. None is repeated, unless an old worker fails, or takes more than 5 s to
   * end.
   *
   * <p>The result fails with an {@link UnsupportedOperationException} if no projection with this
   * name was started by {@link #initBySlices}. After another failure the change may have begun; the
   * workers then complete it.
   *
   * @throws IllegalArgumentException if the number is not from 1 to 256
   */
  public CompletionStage<Done> changeRanges(String name, int ranges) {
    return forCaller(store.changeRanges(name, ranges));
  }

  /**
   * Gives a projection its first offset, such as the one that it had in another database. Let the
   * result complete before the projection starts. The call changes nothing once an offset was
   * stored or cleared, so every node may make it at every start.
   *
   * <p>The call moves nothing that the handler has made of earlier events, and so it logs a
   * warning. To move a read model, use {@link #moveIn(Map, Graph, Function, BiFunction)}.
   *
   * @throws IllegalArgumentException if an offset of this class cannot be stored
   */
  public CompletionStage<Done> startFrom(ProjectionId id, Object offset) {
    return forCaller(store.slot(id.name(), id.key()).startFrom(offset));
  }

  /**
   * Moves a read model from another database: first its rows into entities, and then the offsets of
   * its workers. Stop the old projection first, so that the rows and the offsets belong together.
   * Start the projection here when the result has completed.
   *
   * <p>Every node may make this call at every start. The rows are not read again once they have
   * moved. After a failure, the workers are held until a repeated call has succeeded. The result
   * fails with an {@link IllegalStateException} if a worker has begun without this call.
   *
   * @param offsets of all workers that have written the rows; {@code NoOffset} for a worker that
   *     has handled no event
   * @param rows a {@code Source} for Java or for Scala, which reads the old table when it runs
   * @param idOfRow gives a text that differs for each row, such as its primary key
   * @param put gets a row and a key, for up to 32 rows at once. It asks the row's entity through
   *     {@code ReplicatedSharding.entityRefOnce} with that key, and completes when the row is
   *     stored. Let the command set the value, not add to it: a repeat may outlast the key
   * @throws IllegalArgumentException if there is no offset, or one that cannot be stored
   */
  public <R> CompletionStage<Done> moveIn(
      Map<ProjectionId, ?> offsets,
      Graph<SourceShape<R>, ?> rows,
      Function<R, String> idOfRow,
      BiFunction<R, String, CompletionStage<?>> put) {
    ReadModelMove move = new ReadModelMove(system, store, offsets);
    Source<?, ?> moved =
        Source.fromGraph(rows)
            .mapAsync(
                ROWS_AT_ONCE,
                row -> put.apply(row, move.keyOf(idOfRow.apply(row))).thenApply(reply -> row));
    return forCaller(move.run(() -> moved.run(system)));
  }

  /**
   * Moves the offsets of a projection that has no rows to move: its handler keeps nothing, or goes
   * on writing to the same table. Otherwise as {@link #moveIn(Map, Graph, Function, BiFunction)}.
   */
  public CompletionStage<Done> moveInWithoutRows(Map<ProjectionId, ?> offsets) {
    ReadModelMove move = new ReadModelMove(system, store, offsets);
    return forCaller(move.run(() -> CompletableFuture.completedStage(Done.getInstance())));
  }

  private <T> void start(
      Class<T> messages, String name, int count, IntFunction<Behavior<T>> worker, T stopMessage) {
    try {
      store.startWorkers(messages, processOf(name), count, worker, stopMessage);
    } catch (InvalidActorNameException taken) {
      throw new IllegalArgumentException(
          "this node has started the projection %s already: start each name once".formatted(name),
          taken);
    }
  }

  private static String processOf(String name) {
    if (!name.matches("[A-Za-z0-9_.-]{1,100}")) {
      throw new IllegalArgumentException(
          "'%s' is no name of a projection: use 1 to 100 letters, digits, -, _ or ."
              .formatted(name));
    }
    return "projection-" + name;
  }

  /** Keeps the caller's code off Troupe's threads. */
  private CompletionStage<Done> forCaller(CompletionStage<Done> stage) {
    CompletableFuture<Done> result = new CompletableFuture<>();
    stage.whenCompleteAsync(
        (done, failure) -> {
          if (failure == null) {
            result.complete(done);
          } else {
            result.completeExceptionally(
                failure instanceof CompletionException && failure.getCause() != null
                    ? failure.getCause()
                    : failure);
          }
        },
        system.executionContext());
    return result;
  }
}
