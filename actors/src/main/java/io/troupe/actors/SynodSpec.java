package io.troupe.actors;

import static java.util.Objects.requireNonNull;

import io.troupe.protocols.GroupId;

/**
 * Describes a decision: its name and how its values become bytes. The acceptors are configured
 * under {@code troupe.synods.<id>}.
 *
 * @param id the same on all nodes; it must never change, nor be used for another decision
 */
public record SynodSpec<V>(GroupId id, Codec<V> values) {
  /** Refuses null. */
  public SynodSpec {
    requireNonNull(id, "id");
    requireNonNull(values, "values");
  }

  public static <V> SynodSpec<V> of(String id, Codec<V> values) {
    requireNonNull(id, "id");
    return new SynodSpec<>(new GroupId(id), values);
  }
}
