package io.troupe.actors;

import static java.util.Objects.requireNonNull;

import io.troupe.protocols.GroupId;

/**
 * Describes replicated registers: their name and how their values become bytes. The nodes that
 * store them are configured under {@code troupe.registers.<id>}.
 *
 * @param id the same on all nodes; it must never change
 */
public record RegisterSpec<S>(GroupId id, Codec<S> values) {
  /** Refuses null. */
  public RegisterSpec {
    requireNonNull(id, "id");
    requireNonNull(values, "values");
  }

  public static <S> RegisterSpec<S> of(String id, Codec<S> values) {
    requireNonNull(id, "id");
    return new RegisterSpec<>(new GroupId(id), values);
  }
}
