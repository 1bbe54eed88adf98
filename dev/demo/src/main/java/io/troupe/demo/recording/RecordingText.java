package io.troupe.demo.recording;

import io.troupe.cli.console.Ink;
import io.troupe.demo.recording.RecordedEvent.Lost;
import io.troupe.demo.recording.RecordedEvent.Sent;
import io.troupe.demo.recording.RecordedEvent.Tone;
import java.util.Locale;
import java.util.Optional;

/** Writes a recording for a terminal: a line for each message and for each other event. */
public final class RecordingText {
  private final Recording recording;
  private final Ink ink;
  private final Deliveries deliveries;

  private RecordingText(Recording recording, Ink ink) {
    this.recording = recording;
    this.ink = ink;
    this.deliveries = new Deliveries(recording);
  }

  /** Returns the whole text; routine messages are in it only if {@code withRoutine}. */
  public static String of(Recording recording, boolean withRoutine, Ink ink) {
    RecordingText lines = new RecordingText(recording, ink);
    StringBuilder text = new StringBuilder();
    text.append(ink.bold(recording.title())).append('\n');
    text.append(ink.faint(recording.conditions())).append("\n\n");
    ShortRecording.of(recording, withRoutine)
        .forEach(event -> lines.line(event).ifPresent(line -> text.append(line).append('\n')));
    recording.results().forEach(table -> text.append(table.toText(ink)));
    String verdict = recording.verdict();
    text.append('\n').append(recording.good() ? ink.good(verdict) : ink.bad(verdict)).append('\n');
    return text.toString();
  }

  static String millis(long nanos) {
    return String.format(Locale.ROOT, "%.1f", nanos / 1e6);
  }

  private static String time(RecordedEvent event) {
    return String.format(Locale.ROOT, "%9s ms  ", millis(event.atNanos()));
  }

  private String name(String participant) {
    String padded = String.format("%-6s", participant);
    int i = recording.participants().indexOf(participant);
    return i <= 0 ? padded : ink.node(i - 1, padded);
  }

  private static String withReason(String what, String why) {
    return why.isEmpty() ? what : what + ": " + why;
  }

  /** Returns the line of an event. The end of a message stands in the line that sends it. */
  private Optional<String> line(RecordedEvent event) {
    return switch (event) {
      case Sent sent -> onSent(sent);
      case RecordedEvent.RoleChanged changed -> onRoleChanged(changed);
      case RecordedEvent.Acted acted -> onActed(acted);
      case RecordedEvent.Fault fault ->
          Optional.of(time(fault) + ink.bold(ink.bad("### " + fault.what() + " ###")));
      case RecordedEvent.Skipped skipped ->
          Optional.of(ink.faint(time(skipped) + "        ... " + skipped));
      case RecordedEvent.Delivered _, Lost _ -> Optional.empty();
    };
  }

  private Optional<String> onSent(Sent event) {
    String text = event.text().text();
    Optional<Lost> lost = deliveries.lost(event.message());
    return Optional.of(
        time(event)
            + name(event.from())
            + (lost.isPresent() ? ink.bad("-x ") : "-> ")
            + name(event.to())
            + " "
            + (event.text().tone() == Tone.BAD ? ink.warm(text) : inTone(event.text().tone(), text))
            + lost.map(loss -> ink.bad("  LOST: " + loss.why())).orElseGet(() -> duration(event)));
  }

  private String duration(Sent sent) {
    return deliveries
        .delivered(sent.message())
        .map(delivered -> delivered.atNanos() - sent.atNanos())
        .map(nanos -> nanos == 0 ? "" : ink.faint("  (" + millis(nanos) + " ms)"))
        .orElse(ink.faint("  (still on its way)"));
  }

  private Optional<String> onRoleChanged(RecordedEvent.RoleChanged event) {
    String what = withReason(event.what(), event.why());
    String shown =
        switch (event.level()) {
          case FOLLOWS -> what;
          case TRIES -> ink.warm(what);
          case LEADS -> ink.good(what);
        };
    return Optional.of(time(event) + name(event.node()) + "== " + ink.bold(shown));
  }

  private Optional<String> onActed(RecordedEvent.Acted event) {
    String what = withReason(event.what(), event.why());
    return Optional.of(time(event) + name(event.node()) + " * " + inTone(event.tone(), what));
  }

  private String inTone(Tone tone, String text) {
    return switch (tone) {
      case PLAIN -> text;
      case GOOD -> ink.good(text);
      case BAD -> ink.bad(text);
    };
  }
}
