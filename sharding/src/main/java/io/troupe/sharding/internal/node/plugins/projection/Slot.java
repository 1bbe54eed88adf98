package io.troupe.sharding.internal.node.plugins.projection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.proto.projection.Position;
import java.util.Optional;

/**
 * The place of one worker's {@link Position} in the store.
 *
 * @param first of a slice range: its position until it has stored one of that generation
 */
public record Slot(String name, String key, Optional<Position> first) {
  private static final int MAX_BYTES = 400;

  public Slot {
    requireName(name);
    require("key of a projection", key);
  }

  public Slot(String name, String key) {
    this(name, key, Optional.empty());
  }

  /** Returns the slot with this persistence id; empty for any other id, such as a layout's. */
  public static Optional<Slot> ofId(String id) {
    int bar = id.indexOf('|', OwnStates.PROJECTIONS.length());
    return id.startsWith(OwnStates.PROJECTIONS) && bar > 0
        ? Optional.of(
            new Slot(id.substring(OwnStates.PROJECTIONS.length(), bar), id.substring(bar + 1)))
        : Optional.empty();
  }

  static String requireName(String name) {
    require("name of a projection", name);
    if (name.contains("|")) {
      throw Names.refused("name of a projection", name, "has a |: choose a name without");
    }
    return name;
  }

  private static void require(String kind, String text) {
    if (Names.require(kind, text).isBlank() || text.getBytes(UTF_8).length > MAX_BYTES) {
      throw Names.refused(kind, text, "must not be blank, and take at most 400 bytes of UTF-8");
    }
  }

  String id() {
    return OwnStates.PROJECTIONS + name + "|" + key;
  }

  /** Returns whether a later generation has stored this position. */
  boolean isOutdatedBy(Position stored) {
    return first.filter(it -> it.getGeneration() < stored.getGeneration()).isPresent();
  }

  /** Returns what a stored position means for this slot. */
  Position current(Position stored) {
    if (isOutdatedBy(stored)) {
      return Position.newBuilder().setIsRetired(true).build();
    }
    return first.filter(it -> it.getGeneration() > stored.getGeneration()).orElse(stored);
  }

  @Override
  public String toString() {
    return "projection " + name + " with key " + key;
  }
}
