package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.Slices;
import java.util.Optional;

/**
 * The events or durable states that a query by offset gives: those with a tag, or in some slices.
 */
public final class Selection {
  private final String kind;
  private final String name;
  private final ReadByOffset query;

  private Selection(String kind, String name, ReadByOffset.Builder query) {
    this.kind = kind;
    this.name = name;
    this.query = query.build();
  }

  public static Selection tag(String tag) {
    return new Selection("tag", tag, ReadByOffset.newBuilder().setTag(tag));
  }

  /** Both bounds are inclusive. */
  public static Selection slices(String entityType, int min, int max) {
    Slices.Builder slices = Slices.newBuilder().setEntityType(entityType).setMin(min).setMax(max);
    return new Selection("entity type", entityType, ReadByOffset.newBuilder().setSlices(slices));
  }

  /** Returns the tag, if this selects by one. */
  Optional<String> tagName() {
    return query.hasTag() ? Optional.of(name) : Optional.empty();
  }

  /** Returns the same selection among durable states. */
  Selection ofStates() {
    return new Selection(kind, name, query.toBuilder().setOfStates(true));
  }

  /**
   * Returns the query, without offsets.
   *
   * @throws IllegalArgumentException if {@link Names} refuses the tag or the entity type
   */
  ReadByOffset query() {
    Names.require(kind, name);
    return query;
  }
}
