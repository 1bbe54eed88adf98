package io.troupe.actors.internal.wire;

/**
 * The compatibility levels that a node names in its {@link Hello}.
 *
 * @param understood the highest level that it accepts; 0 for release 468f6c9, which later releases
 *     cannot talk to
 * @param inUse the level that it has stored, and that others must understand; at least 1
 */
public record Levels(int understood, int inUse) {
  /** The levels of release 58752d80, which names none. */
  public static final Levels FIRST = new Levels(1, 1);

  public Levels {
    if (understood < 0 || inUse < 1) {
      throw new IllegalArgumentException(
          "invalid compatibility levels: " + understood + " understood, " + inUse + " in use");
    }
  }
}
