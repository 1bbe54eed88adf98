package io.troupe.demo.recording;

import io.troupe.demo.page.Svg;
import io.troupe.demo.recording.RecordedEvent.FaultKind;
import io.troupe.demo.recording.RecordedEvent.Sent;
import j2html.tags.ContainerTag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Draws a recording as a sequence diagram: a vertical line for each participant, time going down.
 * Each event has a row, so that busy moments have room. Longer pauses are drawn longer, up to a
 * bound.
 */
final class SequenceDiagram {
  private static final double GUTTER = 74;
  private static final double COLUMN = 182;
  private static final double CLIENT_COLUMN = 120;
  private static final double NOTE_ROOM = 110;
  private static final double ROW = 23;
  private static final double BELOW_LABEL = 8;
  private static final double TOP = 14;
  private static final double SKIPPED_ROW = 34;
  private static final double PAUSE_MAX = 26;
  private static final double PAUSE_PER_MILLI = 0.7;
  private static final double LOST_AT_ONCE = 17;
  private static final int NOTE_CHARACTERS_MAX = 27;

  private final double width;
  private final List<ContainerTag<?>> background = new ArrayList<>();
  private final List<ContainerTag<?>> lines = new ArrayList<>();
  private final List<ContainerTag<?>> arrows = new ArrayList<>();
  private final List<ContainerTag<?>> texts = new ArrayList<>();
  private final Map<Long, Start> underWay = new HashMap<>();
  private final Map<String, Lifeline> lifelines = new LinkedHashMap<>();
  private double y = TOP;
  private double splitFrom = -1;
  private long lastNanos;
  private long lastLabelledNanos = -1;
  private String lastSender = "";
  private long lastSentNanos = -1;
  private double lastSentY;

  /** The place where the arrow of a message begins. */
  private record Start(Sent sent, double y) {}

  private SequenceDiagram(Recording recording) {
    this.width =
        GUTTER + CLIENT_COLUMN + COLUMN * (recording.participants().size() - 1) + NOTE_ROOM;
    double x = GUTTER + CLIENT_COLUMN / 2;
    for (String participant : recording.participants()) {
      lifelines.put(participant, new Lifeline(x, TOP, !lifelines.isEmpty()));
      x = GUTTER + CLIENT_COLUMN + COLUMN * (lifelines.size() - 0.5);
    }
  }

  /** Returns the names above the lifelines, as a picture of their own that stays in sight. */
  static ContainerTag<?> names(Recording recording) {
    SequenceDiagram diagram = new SequenceDiagram(recording);
    ContainerTag<?> names =
        Svg.picture("names", diagram.width, 30, "Who", String.join(", ", recording.participants()));
    diagram.lifelines.forEach(
        (name, lifeline) -> names.with(Svg.text("who", lifeline.x(), 20, "middle", name)));
    return names;
  }

  /** Returns the picture; routine messages are in it only if {@code withRoutine}. */
  static ContainerTag<?> picture(Recording recording, boolean withRoutine) {
    SequenceDiagram diagram = new SequenceDiagram(recording);
    ShortRecording.of(recording, withRoutine).forEach(diagram::draw);
    diagram.finish(new Deliveries(recording));
    ContainerTag<?> picture =
        Svg.picture(
            "sequence",
            diagram.width,
            diagram.y + 20,
            "Sequence diagram: " + recording.title(),
            recording.verdict());
    picture.with(Arrow.heads());
    diagram.background.forEach(picture::with);
    diagram.lines.forEach(picture::with);
    diagram.arrows.forEach(picture::with);
    diagram.texts.forEach(picture::with);
    return picture;
  }

  private void finish(Deliveries deliveries) {
    y += ROW;
    underWay.values().stream()
        .filter(start -> deliveries.lost(start.sent().message()).isEmpty())
        .forEach(start -> arrow(start, "pending", "still on its way"));
    lifelines.values().forEach(lifeline -> lifeline.endsAt(y).ifPresent(lines::add));
    endSplit();
  }

  /** Begins the row of an event. */
  private void row(long nanos) {
    double millis = (nanos - lastNanos) / 1e6;
    y += ROW + Math.min(PAUSE_MAX, Math.max(0, millis - 5) * PAUSE_PER_MILLI);
    lastNanos = nanos;
    if (nanos != lastLabelledNanos) {
      String time = String.format(Locale.ROOT, "%.1f ms", nanos / 1e6);
      texts.add(Svg.text("time", GUTTER - 14, y + 4, "end", time));
      lastLabelledNanos = nanos;
    }
  }

  private Lifeline lifeline(String name) {
    Lifeline lifeline = lifelines.get(name);
    if (lifeline == null) {
      throw new IllegalArgumentException(name + " is no participant: " + lifelines.keySet());
    }
    return lifeline;
  }

  private void endSplit() {
    if (splitFrom >= 0) {
      background.add(band("split", splitFrom, y - splitFrom));
      splitFrom = -1;
    }
  }

  private ContainerTag<?> band(String cssClass, double top, double height) {
    return Svg.rectangle(cssClass, GUTTER, top, width - GUTTER - 10, height);
  }

  private ContainerTag<?> middleText(String cssClass, double textY, String text) {
    return Svg.text(cssClass, GUTTER + (width - GUTTER) / 2, textY, "middle", text);
  }

  private void arrow(Start start, String look, String result) {
    Sent sent = start.sent();
    Arrow arrow =
        new Arrow(
            sent, lifeline(sent.from()).x(), start.y(), lifeline(sent.to()).x(), y, look, result);
    arrows.add(arrow.line());
    texts.add(arrow.label());
  }

  private void draw(RecordedEvent event) {
    switch (event) {
      case Sent sent -> onSent(sent);
      case RecordedEvent.Delivered delivered -> onDelivered(delivered);
      case RecordedEvent.Lost lost -> onLost(lost);
      case RecordedEvent.RoleChanged changed -> onRoleChanged(changed);
      case RecordedEvent.Acted acted -> onActed(acted);
      case RecordedEvent.Fault fault -> onFault(fault);
      case RecordedEvent.Skipped skipped -> onSkipped(skipped);
    }
  }

  /** Messages that a node sends at one moment begin at one point. */
  private void onSent(Sent event) {
    if (!event.from().equals(lastSender) || event.atNanos() != lastSentNanos) {
      row(event.atNanos());
      lastSentY = y;
      lines.add(Svg.circle("mouth", lifeline(event.from()).x(), y, 3.5));
    }
    lastSender = event.from();
    lastSentNanos = event.atNanos();
    underWay.put(event.message(), new Start(event, lastSentY));
  }

  private void onDelivered(RecordedEvent.Delivered event) {
    Start start = underWay.remove(event.message());
    if (start != null) {
      long nanos = event.atNanos() - start.sent().atNanos();
      if (nanos > 0) {
        row(event.atNanos());
      }
      String look =
          switch (start.sent().text().tone()) {
            case PLAIN -> "plain";
            case GOOD -> "yes";
            case BAD -> "no";
          };
      arrow(start, look, "arrived after %s ms".formatted(RecordingText.millis(nanos)));
      y += BELOW_LABEL;
      lastSender = "";
    }
  }

  private void onLost(RecordedEvent.Lost event) {
    Start start = underWay.remove(event.message());
    if (start != null) {
      if (event.atNanos() == start.sent().atNanos()) {
        y += LOST_AT_ONCE;
      } else {
        row(event.atNanos());
      }
      arrow(start, "gone", "LOST: " + event.why());
    }
  }

  private void onRoleChanged(RecordedEvent.RoleChanged event) {
    row(event.atNanos());
    Lifeline lifeline = lifeline(event.node());
    lifeline.changesTo(event.level(), y).ifPresent(lines::add);
    String text = shortened(event.what());
    double half = 9 + text.length() * 3.35;
    texts.add(
        Svg.described(
                "role " + Lifeline.cssClass(event.level()),
                event.node() + " " + event.what() + "\nwhy: " + event.why())
            .with(
                Svg.rectangle("pill", lifeline.x() - half, y - 10, 2 * half, 20).attr("rx", "10"),
                Svg.text("pilltext", lifeline.x(), y + 4, "middle", text)));
  }

  private void onActed(RecordedEvent.Acted event) {
    row(event.atNanos());
    double x = lifeline(event.node()).x();
    String why = event.why().isEmpty() ? "" : "\nwhy: " + event.why();
    texts.add(
        Svg.described(
                "note " + event.tone().name().toLowerCase(Locale.ROOT),
                event.node() + " " + event.what() + why)
            .with(
                Svg.rectangle("dot", x - 4, y - 4, 8, 8),
                Svg.text("brief", x + 10, y + 4, "start", shortened(event.what()))));
  }

  private static String shortened(String text) {
    return text.length() <= NOTE_CHARACTERS_MAX
        ? text
        : text.substring(0, NOTE_CHARACTERS_MAX - 1) + "\u2026";
  }

  private void onFault(RecordedEvent.Fault event) {
    row(event.atNanos());
    y += 6;
    if (event.kind() == FaultKind.SPLIT) {
      splitFrom = y;
    } else if (event.kind() == FaultKind.HEAL) {
      endSplit();
    }
    texts.add(band("banner", y - 12, 24).attr("rx", "5"));
    texts.add(middleText("bannertext", y + 5, event.what()));
    for (String node : event.nodes()) {
      Lifeline lifeline = lifeline(node);
      lifeline.endsAt(y).ifPresent(lines::add);
      String corner = Svg.number(lifeline.x() - 9) + " " + Svg.number(y + 14);
      texts.add(Svg.path("crash", "M" + corner + "l18 18m0 -18l-18 18"));
    }
    y += event.nodes().isEmpty() ? 6 : 24;
  }

  private void onSkipped(RecordedEvent.Skipped event) {
    y += SKIPPED_ROW;
    lastNanos = event.untilNanos();
    background.add(band("skipped", y - 17, 22));
    texts.add(middleText("skippedtext", y - 2, "\u2026 " + event + " \u2026"));
  }
}
