package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.Outbox;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * The effects and views that the application has declared for a type, without their generic types.
 *
 * @param rows makes the rows of a state in one of the views
 * @param digests of the functions of the views, in their order; 0 for an explicit version
 * @param outcomes by the names of the kinds of call
 * @param hasOnlyViews whether there are views, and no handlers. An entity that cannot have effects
 *     then runs without them
 */
public record DeclaredEffects(
    EntityTypeKey<?> typeKey,
    Kind kind,
    Handler handler,
    List<View<?>> views,
    BiFunction<View<?>, Object, Map<ViewKey, ?>> rows,
    List<Long> digests,
    Map<String, CallOutcomes<?, ?, ?>> outcomes,
    boolean hasOnlyViews) {

  /**
   * Returns why an entity with this id and kind of behavior cannot have these effects, with the
   * fix.
   */
  public Optional<String> unfitness(String entityId, boolean isEventSourced) {
    try {
      RowNames.persistenceId(typeKey.name(), entityId);
    } catch (IllegalArgumentException refused) {
      return Optional.ofNullable(refused.getMessage());
    }
    if (kind != (isEventSourced ? Kind.STATE : Kind.EVENTS)) {
      return Optional.empty();
    }
    return Optional.of(
        isEventSourced
            ? "it is an EventSourcedBehavior: begin the effects with ofEvents"
            : "it is a DurableStateBehavior: begin the effects with ofState");
  }

  /** The behavior for which effects are written. */
  public enum Kind {
    /** Any, as there are no effects. */
    NONE,
    EVENTS,
    STATE
  }

  /** Makes the sends and timers that follow from an event. */
  public interface Handler {
    void handle(Object state, Object event, Outbox<Object> out);
  }
}
