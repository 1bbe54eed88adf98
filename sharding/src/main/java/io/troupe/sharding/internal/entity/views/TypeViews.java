package io.troupe.sharding.internal.entity.views;

import io.troupe.actors.spi.Feature;
import io.troupe.persistence.Printable;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.base.ViewLimits;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.RowsOfView;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import troupe.shaded.protobuf.ByteString;

/**
 * The views of one type of entity. Makes an entity's rows as they are stored, within their limits.
 * Runs users' code. Thread-safe.
 *
 * @param digests of the functions of the views, in their order; 0 for an explicit version
 */
public record TypeViews(
    String type,
    List<View<?>> views,
    List<Long> digests,
    BiFunction<View<?>, Object, Map<ViewKey, ?>> rowsOfState,
    Function<Object, Serialized> serializer) {

  /** Returns the names that the views have in the shards. */
  List<String> names() {
    return views().stream().map(ViewNames::of).toList();
  }

  /** Returns the digest of the function of a view, by the name that it has in the shards. */
  long digestOf(String view) {
    int at = 0;
    while (!ViewNames.of(views.get(at)).equals(view)) {
      at++;
    }
    return digests.get(at);
  }

  /** Returns rows as they are sent to a shard. */
  public RowsOfView withDigest(RowsOfView rows, Shard shard) {
    return shard.supports(Feature.VIEW_DIGESTS)
        ? rows.toBuilder().setFunction(digestOf(rows.getView())).build()
        : rows;
  }

  /**
   * Returns an entity's rows in a view; empty if they cannot be made, and it is left out.
   *
   * @param state null for one that has no rows
   * @param isLeftOut takes a persistence id and the name of a view
   * @throws IllegalStateException if the function throws, or its rows cannot be stored
   */
  public Optional<RowsOfView> rowsOf(
      View<?> view,
      String entityId,
      @Nullable Object state,
      BiPredicate<String, String> isLeftOut) {
    try {
      return Optional.of(encode(view, state));
    } catch (Throwable e) { // Scala code and serializers throw checked exceptions, too
      if (isLeftOut.test(type() + "|" + entityId, ViewNames.of(view))) {
        return Optional.empty();
      } else if (e instanceof Error error) {
        throw error;
      }
      throw new IllegalStateException(
          "nothing is written for %s, as its rows in the view %s cannot be made: %s"
              .formatted(
                  Printable.of(type() + "|" + entityId),
                  ViewNames.of(view),
                  Printable.of(e.toString())),
          e);
    }
  }

  /** Returns an entity's rows in a view, or else why it has none. */
  RowsOfView rowsOrFailure(View<?> view, @Nullable Object state) {
    try {
      return encode(view, state);
    } catch (Throwable e) { // also Scala's ???, and a class that cannot be loaded
      return failure(view, e);
    }
  }

  static RowsOfView failure(View<?> view, Throwable why) {
    String text = why.toString();
    return RowsOfView.newBuilder()
        .setView(ViewNames.of(view))
        .setFailure(text.substring(0, Math.min(text.length(), RowLimits.MAX_REASON_CHARS)))
        .build();
  }

  /** Returns the rows of a state in a view. Throws what the function throws. */
  public RowsOfView encode(View<?> view, @Nullable Object state) {
    RowsOfView.Builder rows = RowsOfView.newBuilder().setView(ViewNames.of(view));
    if (state == null) {
      return rows.build();
    }
    int bytes = 0;
    for (Map.Entry<ViewKey, ?> row : rowsOfState.apply(view, state).entrySet()) {
      ByteString key = ViewKeys.encode(row.getKey().parts());
      Serialized value = serialize(row.getValue());
      bytes += key.size() + value.getSerializedSize();
      if (bytes > ViewLimits.MAX_BYTES_OF_ENTITY) {
        throw new IllegalArgumentException(
            "the rows of one entity take more than %d bytes: put fewer or smaller ones, and ask the entity for the rest"
                .formatted(ViewLimits.MAX_BYTES_OF_ENTITY));
      }
      rows.addRows(KeyedValue.newBuilder().setKey(key).setValue(value));
    }
    return rows.build();
  }

  private Serialized serialize(Object value) {
    try {
      return serializer.apply(value);
    } catch (Exception e) { // serializers throw checked exceptions, too
      throw new IllegalArgumentException(
          "a value of %s cannot be serialized: bind its class to a serializer in pekko.actor.serialization-bindings (%s)"
              .formatted(value.getClass().getName(), e),
          e);
    }
  }
}
