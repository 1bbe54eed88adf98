package io.troupe.actors.internal.wire;

/**
 * The compatibility levels that a node names in its {@link Hello}.
 *
 * @param understood the highest level that it accepts
 * @param inUse the level that it has stored, and that others must understand; at least 1
 */
public record Levels(int understood, int inUse) {
  public Levels {
    if (understood < 1 || inUse < 1) {
      throw new IllegalArgumentException(
          "invalid compatibility levels: " + understood + " understood, " + inUse + " in use");
    }
  }
}
