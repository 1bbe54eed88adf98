package io.troupe.demo.recording;

import static j2html.TagCreator.tag;

import io.troupe.demo.page.Svg;
import io.troupe.demo.recording.RecordedEvent.Sent;
import j2html.tags.ContainerTag;
import java.util.List;

/**
 * A message in a sequence diagram: an arrow from where it was sent to where it arrived, with a few
 * words at its end. If the message was lost, the arrow ends at a cross on the way.
 *
 * @param look plain, yes, no, gone or pending
 * @param result a sentence about the delivery
 */
record Arrow(
    Sent sent, double fromX, double fromY, double toX, double toY, String look, String result) {
  private static final double LOST_AT = 0.6;
  private static final double NEAR = 8;

  private boolean isLost() {
    return look.equals("gone");
  }

  private double direction() {
    return Math.signum(toX - fromX);
  }

  private double endX() {
    return isLost() ? fromX + (toX - fromX) * LOST_AT : toX - direction() * NEAR;
  }

  /** Returns the line, with the whole message for whoever points at it. */
  ContainerTag<?> line() {
    double beginX = fromX + direction() * NEAR;
    ContainerTag<?> line =
        Svg.described("message " + look, all())
            .with(
                Svg.line("reach", beginX, fromY, endX(), toY),
                Svg.line("shaft", beginX, fromY, endX(), toY));
    if (isLost()) {
      String corner = Svg.number(endX() - 5) + " " + Svg.number(toY - 5);
      line.with(Svg.path("cross", "M" + corner + "l10 10m0 -10l-10 10"));
    }
    return line;
  }

  /** Returns the words at the end of the line. They are drawn later, above all lines. */
  ContainerTag<?> label() {
    boolean isLeftOfText = isLost() == (direction() > 0);
    return Svg.text(
            "brief " + look,
            isLost() ? endX() + direction() * 9 : toX - direction() * 12,
            isLost() ? toY + 4 : toY + 13,
            isLeftOfText ? "start" : "end",
            sent.text().brief())
        .attr("data-all", all());
  }

  private String all() {
    return "%s \u2192 %s: %s%n%s%n%s"
        .formatted(sent.from(), sent.to(), sent.text().text(), sent.text().detail(), result);
  }

  /** Returns the arrow heads that the page's styles put on lines. */
  static ContainerTag<?> heads() {
    ContainerTag<?> all = tag("defs");
    for (String look : List.of("plain", "yes", "no")) {
      all.with(
          tag("marker")
              .attr("id", "head-" + look)
              .attr("class", look)
              .attr("viewBox", "0 0 10 10")
              .attr("refX", "9")
              .attr("refY", "5")
              .attr("markerWidth", "7")
              .attr("markerHeight", "7")
              .attr("orient", "auto-start-reverse")
              .with(tag("path").attr("d", "M0 0L10 5L0 10z")));
    }
    return all;
  }
}
