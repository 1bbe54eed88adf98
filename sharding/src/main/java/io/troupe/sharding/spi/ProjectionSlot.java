package io.troupe.sharding.spi;

import io.troupe.sharding.internal.node.plugins.projection.Positions;
import io.troupe.sharding.internal.node.plugins.projection.ResetCheck;
import io.troupe.sharding.internal.node.plugins.projection.Slot;
import io.troupe.sharding.internal.node.plugins.projection.StoredOffsets;
import io.troupe.sharding.internal.node.plugins.projection.UnknownTypes;
import io.troupe.sharding.internal.node.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.proto.projection.Feed;
import io.troupe.sharding.internal.proto.projection.Import;
import io.troupe.sharding.internal.proto.projection.Position;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stored offset and pause of one name and key of a projection. Results complete on an internal
 * thread. Thread-safe.
 */
public final class ProjectionSlot {
  private static final Logger LOG = LoggerFactory.getLogger(ProjectionSlot.class);

  private final Positions positions;
  private final UnknownTypes types;
  private final ResetCheck resets;
  private final Slot slot;

  ProjectionSlot(Positions positions, UnknownTypes types, ResetCheck resets, Slot slot) {
    this.resets = resets;
    this.types = types;
    this.positions = positions;
    this.slot = slot;
  }

  /**
   * Checks that an offset can be stored.
   *
   * @throws IllegalArgumentException if it cannot; the message names the classes that can
   */
  public static void requireStorable(Object offset) {
    StoredOffsets.require(offset);
  }

  Slot slot() {
    return slot;
  }

  public String key() {
    return slot.key();
  }

  public CompletionStage<Optional<Object>> offset() {
    return positions.read(slot).thenApply(read -> StoredOffsets.of(read.position()));
  }

  public CompletionStage<Boolean> isPaused() {
    return positions.read(slot).thenApply(read -> read.position().getIsPaused());
  }

  /** Completes when the worker has stored its offset and has ended, or is shut out after 5 s. */
  public CompletionStage<Done> pause() {
    return done(positions.halt(slot, it -> changed(it).setIsPaused(true).build()));
  }

  /** Ends a pause, and the hold of an import. */
  public CompletionStage<Done> resume() {
    return done(
        positions.update(slot, it -> changed(it).clearIsPaused().clearImportStep().build()));
  }

  /**
   * Replaces the offset. A worker that runs can store no other, and starts again from this one.
   * Fails as {@link #requireReset} does.
   *
   * @param offset {@code NoOffset} for the beginning
   */
  public CompletionStage<Done> reset(Object offset) {
    requireStorable(offset);
    return done(
        resets
            .require(slot, offset)
            .thenCompose(read -> positions.update(read, it -> restarted(it, offset))));
  }

  /**
   * Changes nothing. Fails with an {@link UnsupportedOperationException} if the worker has used the
   * keys of events, and would count events twice after a reset to this offset.
   */
  public CompletionStage<Done> requireReset(Offset offset) {
    return done(resets.require(slot, offset));
  }

  /**
   * Does the same as {@link #reset}, with a number in the class that the worker's offsets have.
   * Fails with an {@link UnsupportedOperationException} if that class cannot hold the number.
   */
  public CompletionStage<Done> resetToNumber(long number) {
    return positions.read(slot).thenCompose(read -> reset(offsetFor(read.position(), number)));
  }

  private Object offsetFor(Position position, long number) {
    Object stored = StoredOffsets.of(position).orElse(Offset.sequence(0));
    if (position.hasFeed()) {
      return Offset.sequence(number);
    }
    return switch (stored) {
      case Sequence _ -> Offset.sequence(number);
      case Long _ -> number;
      case Integer _ when number == (int) number -> (int) number;
      default ->
          throw new UnsupportedOperationException(
              "the %s has offsets of %s, and %d is none: use ProjectionManagement.updateOffset"
                  .formatted(slot, stored.getClass(), number));
    };
  }

  /** Stores an offset unless one was ever stored or cleared. */
  public CompletionStage<Done> startFrom(Object offset) {
    requireStorable(offset);
    return done(
        positions
            .update(slot, it -> it.getIsBegun() ? it : restarted(it, offset))
            .thenApply(read -> warnIfRowsStayed(read, offset::equals)));
  }

  /** Under a test's clock that is in the past, the store's own offsets are small too. */
  private boolean isOfOtherJournal(Object offset) {
    return !positions.states().run().hasTestClock()
        && offset instanceof Offset it
        && CopiedOffsets.mayBeOfOtherJournal(it);
  }

  /**
   * An offset that was given to a projection skips the events that an old read model has counted.
   */
  private Positions.Read warnIfRowsStayed(Positions.Read read, Predicate<Object> wasGiven) {
    Optional<Object> offset = StoredOffsets.of(read.position()).filter(wasGiven);
    if (offset.isPresent() && !read.position().getHasMovedIn()) {
      LOG.warn(
          "The {} starts after the offset {}, but no rows have moved with that offset. If its"
              + " handler keeps totals in entities, they lack all earlier events. Give a projection"
              + " its first offset with ProjectionWorkers.moveIn, or with moveInWithoutRows",
          slot,
          offset.get());
    }
    return read;
  }

  /**
   * Returns whether {@link #endMove} has stored an offset. Fails with an {@link
   * IllegalStateException} if the projection has begun in another way.
   */
  public CompletionStage<Boolean> hasMovedIn() {
    return positions.read(slot).thenApply(read -> hasMovedIn(read.position()));
  }

  private boolean hasMovedIn(Position position) {
    if (!position.getHasMovedIn() && (position.getIsBegun() || position.getOwner() != 0)) {
      throw new IllegalStateException(
          ("the %s has begun without the rows of its read model: move them into new entities,"
                  + " under a new name of the projection, and start the projection afterwards")
              .formatted(slot));
    }
    return position.getHasMovedIn();
  }

  /** Keeps the worker from running until {@link #endMove}. Fails as {@link #hasMovedIn()} does. */
  public CompletionStage<Done> beginMove() {
    UnaryOperator<Position> hold =
        it -> hasMovedIn(it) ? it : changed(it).setImportStep(Import.HELD).build();
    return done(positions.update(slot, hold));
  }

  /** Stores the offset that belongs to the moved rows, unless an earlier call has done so. */
  public CompletionStage<Done> endMove(Object offset) {
    return done(
        positions.update(
            slot,
            it ->
                hasMovedIn(it)
                    ? it
                    : restarted(it, offset).toBuilder()
                        .clearImportStep()
                        .setHasMovedIn(true)
                        .build()));
  }

  private Position restarted(Position position, Object offset) {
    Position.Builder next = changed(position).clearOwner();
    if (!ResetCheck.onlySkips(position, offset)) {
      next.clearAhead();
    }
    return StoredOffsets.movedTo(next.build(), offset).build();
  }

  private Position.Builder changed(Position position) {
    if (position.getIsRetired()) {
      throw new IllegalStateException(
          "other slice ranges take the place of the " + slot + ": try again with those");
    }
    return position.toBuilder();
  }

  /**
   * Takes the offset over from any earlier worker, unless the projection is halted.
   *
   * @param isAbandoned whether the caller has ended meanwhile, and must not disturb its successor
   */
  public CompletionStage<ProjectionClaim> claim(
      Optional<ProjectionFeed> feed, BooleanSupplier isAbandoned) {
    feed.filter(it -> !it.isByTag()).ifPresent(it -> types.check(slot, it.name()));
    long owner = positions.states().run().newRequest();
    String node = positions.states().run().self().toString();
    return positions
        .update(
            slot,
            position -> {
              if (isAbandoned.getAsBoolean() || position.getIsRetired()) {
                return position;
              }
              Position.Builder next = position.toBuilder().clearFeed();
              feed.map(ProjectionSlot::encode).ifPresent(next::setFeed);
              return Positions.isHalted(position)
                  ? next.build()
                  : next.setOwner(owner).setNode(node).build();
            })
        .thenApply(read -> feed.isPresent() ? warnIfRowsStayed(read, this::isOfOtherJournal) : read)
        .thenApply(read -> new ProjectionClaim(positions, read, owner));
  }

  /**
   * Takes the offset from any earlier worker, and notes that this node's worker has failed before
   * it could {@link #claim} the offset.
   */
  public CompletionStage<Done> fail(Throwable failure) {
    String node = positions.states().run().self().toString();
    String why = ProjectionClaim.classOf(failure);
    return done(
        positions.update(
            slot,
            it ->
                Positions.isHalted(it)
                    ? it
                    : it.toBuilder().clearOwner().setNode(node).setFailure(why).build()));
  }

  /** Removes this slot from the store if it has a failure, and has never had an offset. */
  public CompletionStage<Done> removeIfOnlyFailed() {
    return done(positions.removeIf(slot, it -> !it.getFailure().isEmpty() && !it.getIsBegun()));
  }

  private static Feed encode(ProjectionFeed feed) {
    Feed.Builder encoded = Feed.newBuilder().setOfStates(feed.isOfStates());
    if (feed.isByTag()) {
      return encoded.setTag(feed.name()).build();
    }
    return encoded
        .setEntityType(feed.name())
        .setMinSlice(feed.minSlice())
        .setMaxSlice(feed.maxSlice())
        .build();
  }

  private static CompletionStage<Done> done(CompletionStage<?> stage) {
    return stage.thenApply(result -> Done.getInstance());
  }

  @Override
  public String toString() {
    return slot.toString();
  }
}
