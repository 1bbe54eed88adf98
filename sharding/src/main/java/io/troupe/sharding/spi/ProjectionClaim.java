package io.troupe.sharding.spi;

import io.troupe.actors.spi.Feature;
import io.troupe.sharding.internal.node.plugins.projection.Positions;
import io.troupe.sharding.internal.node.plugins.projection.StoredOffsets;
import io.troupe.sharding.internal.node.plugins.query.UnreadableException;
import io.troupe.sharding.internal.proto.projection.Position;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.query.Sequence;

/**
 * The right of one worker to move an offset, until another worker or an operator takes it. Calls
 * take effect in their order, and complete on an internal thread. Thread-safe.
 */
public final class ProjectionClaim {
  /** A node that ends may not reach the offset's shard any more. */
  private static final Duration MAX_RELEASE_TIME = Duration.ofSeconds(2);

  /** The things that a worker must do after a look at the store. */
  public enum Verdict {
    GO_ON,
    /** End, and claim again: the projection was paused, resumed or reset. */
    RESTART,
    /** End: another worker has claimed the offset. */
    TAKEN
  }

  private final Positions positions;
  private final Position claimed;
  private final long owner;
  private volatile Positions.Read known;
  private volatile boolean usesEventKeys;
  private CompletableFuture<?> last = CompletableFuture.completedFuture(Done.getInstance());

  ProjectionClaim(Positions positions, Positions.Read read, long owner) {
    this.positions = positions;
    this.claimed = read.position();
    this.owner = owner;
    this.known = read;
  }

  /** Returns whether the worker has got nothing, and must handle nothing. */
  public boolean isIdle() {
    return claimed.getOwner() != owner;
  }

  /** Returns the offset after which the worker begins. */
  public Optional<Object> offset() {
    return StoredOffsets.of(claimed);
  }

  /** Returns whether an earlier slice range has handled what a slice has at this offset. */
  public boolean isHandled(int slice, long offset) {
    return StoredOffsets.isHandledAhead(claimed, slice, offset);
  }

  /** Notes that the handler has made a key of an event. That is stored with the next offset. */
  public void noteEventKey() {
    usesEventKeys = true;
  }

  /** Returns what follows from the last call that has completed. */
  public Verdict verdict() {
    Position now = known.position();
    if (isIdle()) {
      return Positions.isHalted(now) ? Verdict.GO_ON : Verdict.RESTART;
    } else if (now.getOwner() == owner) {
      return Positions.isHalted(now) ? Verdict.RESTART : Verdict.GO_ON;
    }
    return now.getOwner() == 0 ? Verdict.RESTART : Verdict.TAKEN;
  }

  /** Reads the store, for the next {@link #verdict}. */
  public CompletionStage<?> refresh() {
    return inTurn(read -> positions.read(read.slot()));
  }

  /** Stores an offset. Fails with {@link #lost} if the claim has ended. */
  public CompletionStage<Done> save(Object offset) {
    return whileOwner(it -> StoredOffsets.movedTo(it, offset).build())
        .thenApply(read -> {
          if (read.position().getOwner() != owner) {
            throw lost();
          }
          return Done.getInstance();
        });
  }

  /** Returns the failure of a worker whose claim has ended. */
  public IllegalStateException lost() {
    return new IllegalStateException(
        ("this worker has lost the offset of the %s, which a worker on %s has claimed last. That is"
                + " usual after a failover or a reset. If it goes on, run the projection only once")
            .formatted(known.slot(), known.position().getNode()));
  }

  /**
   * Ends the claim. Completes within two seconds, whether that has succeeded or not.
   *
   * @param handled is stored, unless it is a {@code Sequence} that the stored offset has reached
   * @param failure has ended the worker
   */
  public CompletionStage<?> release(Optional<Object> handled, Optional<Throwable> failure) {
    CompletionStage<?> released =
        whileOwner(position -> {
          Position.Builder next =
              handled
                  .filter(it -> !(it instanceof Sequence at) || at.value() > position.getSequence())
                  .map(it -> StoredOffsets.movedTo(position, it))
                  .orElseGet(position::toBuilder);
          failure.ifPresent(it -> next.setFailure(classOf(it)));
          return next.clearOwner().build();
        });
    return positions.steps().atMost(MAX_RELEASE_TIME, released);
  }

  /** Only the class is stored: a message may hold users' data, which no erasure would find. */
  static String classOf(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause != null
            && (failure instanceof UnreadableException || cause instanceof LinkageError)
        ? cause.getClass().getName()
        : failure.getClass().getName();
  }

  private CompletionStage<Positions.Read> whileOwner(UnaryOperator<Position> change) {
    return inTurn(read ->
        positions.update(read, it -> it.getOwner() == owner ? noted(change.apply(it)) : it));
  }

  private Position noted(Position position) {
    return usesEventKeys && positions.states().access().supports(Feature.RETENTION_FOR_PROJECTIONS)
        ? position.toBuilder().setUsesEventKeys(true).build()
        : position;
  }

  private CompletionStage<Positions.Read> inTurn(
      Function<Positions.Read, CompletionStage<Positions.Read>> step) {
    CompletableFuture<Done> ended = new CompletableFuture<>();
    CompletionStage<?> before;
    synchronized (this) {
      before = last;
      last = ended;
    }
    return before
        .thenCompose(done -> step.apply(known))
        .whenComplete((read, failure) -> {
          if (failure == null) {
            known = read;
          }
          ended.complete(Done.getInstance());
        });
  }
}
