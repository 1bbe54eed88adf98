package io.troupe.demo.recording;

import io.troupe.demo.page.Svg;
import io.troupe.demo.recording.RecordedEvent.RoleLevel;
import j2html.tags.ContainerTag;
import java.util.Locale;
import java.util.Optional;

/** The vertical line of a participant. Its width and colour show the level of the role. */
final class Lifeline {
  private final double x;
  private final boolean isNode;
  private RoleLevel level = RoleLevel.FOLLOWS;
  private double since;
  private boolean ended;

  /**
   * Begins a line at {@code top}.
   *
   * @param isNode whether it belongs to a node, and not to a client
   */
  Lifeline(double x, double top, boolean isNode) {
    this.x = x;
    this.since = top;
    this.isNode = isNode;
  }

  double x() {
    return x;
  }

  /**
   * Returns the segment up to {@code y}, where another level begins; none if the line has ended.
   */
  Optional<ContainerTag<?>> changesTo(RoleLevel next, double y) {
    Optional<ContainerTag<?>> segment = segment(y);
    level = next;
    since = y;
    return segment;
  }

  /** Returns the last segment; none if the line has ended before. */
  Optional<ContainerTag<?>> endsAt(double y) {
    Optional<ContainerTag<?>> segment = segment(y);
    ended = true;
    return segment;
  }

  private Optional<ContainerTag<?>> segment(double y) {
    if (ended) {
      return Optional.empty();
    }
    double half = isNode ? halfWidth() : 1;
    String cssClass = isNode ? cssClass(level) : "outside";
    return Optional.of(Svg.rectangle("life " + cssClass, x - half, since, 2 * half, y - since));
  }

  private double halfWidth() {
    return switch (level) {
      case FOLLOWS -> 2;
      case TRIES -> 4;
      case LEADS -> 6;
    };
  }

  /** Returns the class of a level in the page's styles. */
  static String cssClass(RoleLevel level) {
    return level.name().toLowerCase(Locale.ROOT);
  }
}
