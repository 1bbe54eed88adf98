package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.DurableCall;
import java.util.Objects;
import java.util.Optional;

/** Finds the group of a new call. Runs users' code. */
public interface CallGroups {
  /**
   * Returns the group that follows from how this node serves a kind; empty for the calling entity.
   */
  Optional<String> of(String kind, Object request);

  /**
   * Returns the group that the application names for a request, if it names any.
   *
   * @throws IllegalArgumentException if that is no name
   */
  static <Q> Optional<String> named(DurableCall<Q, ?> call, Object request) {
    return call.grouping()
        .map(group ->
            RowNames.require(
                "group of " + call,
                Objects.requireNonNullElse(group.apply(call.requestClass().cast(request)), "")));
  }

  /** Returns the group of the asks to an entity, and throws as {@link #named} does. */
  static String ofReceiver(String type, String entityId) {
    return RowNames.persistenceId(type, entityId);
  }
}
