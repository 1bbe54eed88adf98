package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.Outbox;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * The effects and views that the application has declared for a type, without their generic types.
 *
 * @param rows makes the rows of a state in one of the views
 */
public record DeclaredEffects(
    EntityTypeKey<?> typeKey,
    Kind kind,
    Handler handler,
    List<View<?>> views,
    BiFunction<View<?>, Object, Map<ViewKey, ?>> rows) {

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
