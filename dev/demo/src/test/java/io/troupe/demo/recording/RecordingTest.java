package io.troupe.demo.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.cli.console.Ink;
import io.troupe.cli.console.Table;
import io.troupe.demo.recording.MessageText.Weight;
import io.troupe.demo.recording.RecordedEvent.Acted;
import io.troupe.demo.recording.RecordedEvent.Delivered;
import io.troupe.demo.recording.RecordedEvent.Fault;
import io.troupe.demo.recording.RecordedEvent.FaultKind;
import io.troupe.demo.recording.RecordedEvent.Lost;
import io.troupe.demo.recording.RecordedEvent.RoleChanged;
import io.troupe.demo.recording.RecordedEvent.RoleLevel;
import io.troupe.demo.recording.RecordedEvent.Sent;
import io.troupe.demo.recording.RecordedEvent.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How a recording is shown, whatever the protocol. */
class RecordingTest {
  private static final long MS = 1_000_000;

  private final List<RecordedEvent> events = new ArrayList<>();

  @Test
  void each_message_is_a_line_with_what_became_of_it() {
    say(1, 10, "promise", Weight.NEWS);
    events.add(new Delivered(14 * MS, 1));
    say(2, 20, "accept", Weight.NEWS);
    events.add(new Lost(20 * MS, 2, "bad luck"));
    say(3, 30, "learn", Weight.NEWS);

    assertThat(text(false))
        .containsPattern("10\\.0 ms +a +-> b +promise +\\(4\\.0 ms\\)")
        .containsPattern("20\\.0 ms +a +-x b +accept +LOST: bad luck")
        .containsPattern("30\\.0 ms +a +-> b +learn +\\(still on its way\\)");
  }

  @Test
  void routine_is_counted_and_shown_only_when_asked_for() {
    say(1, 0, "news", Weight.NEWS);
    events.add(new Delivered(MS, 1));
    say(2, 50, "heartbeat", Weight.ROUTINE);
    events.add(new Delivered(51 * MS, 2));
    say(3, 100, "heartbeat", Weight.ROUTINE);
    events.add(new Lost(100 * MS, 3, "bad luck"));
    say(4, 150, "more news", Weight.NEWS);

    assertThat(text(false))
        .contains("149.0 ms of routine: 2 messages, 1 lost")
        .doesNotContain("heartbeat");
    assertThat(text(true)).containsPattern("(?s)heartbeat.*heartbeat");
  }

  @Test
  void what_was_repeated_is_shown_if_it_arrived() {
    say(1, 0, "once more, in vain", Weight.REPEATED);
    events.add(new Lost(0, 1, "bad luck"));
    say(2, 1, "once more, and heard", Weight.REPEATED);
    events.add(new Delivered(2 * MS, 2));

    assertThat(text(false)).contains("and heard").doesNotContain("in vain");
  }

  @Test
  void colours_are_only_there_if_they_are_wanted() {
    events.add(new RoleChanged(0, "a", RoleLevel.LEADS, "leads", "elected"));

    assertThat(text(false)).contains("leads: elected").doesNotContain("\u001b");
    assertThat(RecordingText.of(recording(), false, new Ink(true))).contains("\u001b[32m");
  }

  @Test
  void the_picture_has_all_that_happened_and_escapes_it() {
    say(1, 0, "<script>alert(1)</script>", Weight.NEWS);
    events.add(new Lost(5 * MS, 1, "a \"split\""));
    events.add(new Acted(6 * MS, "b", Tone.GOOD, "learns", "it was told"));
    events.add(new Fault(7 * MS, FaultKind.SPLIT, List.of(), "the network splits"));
    events.add(new Fault(8 * MS, FaultKind.CRASH, List.of("a"), "a crashes"));
    events.add(new RoleChanged(9 * MS, "b", RoleLevel.TRIES, "tries", "nobody else does"));

    String page = RecordingPage.of(recording(), false);

    assertThat(page)
        .contains("message gone", "LOST: a &quot;split&quot;", "class=\"cross\"")
        .contains("note good", "learns", "it was told")
        .contains("class=\"split\"", "the network splits", "class=\"crash\"", "a crashes")
        .contains("role tries", "why: nobody else does")
        .contains("proposer")
        .contains("&lt;script&gt;alert(1)")
        .doesNotContain("<script>alert");
  }

  @Test
  void lines_of_json_begin_with_what_runs_and_end_with_the_results() {
    say(1, 1, "news", Weight.NEWS);

    assertThat(RecordingJson.of(recording()))
        .hasSize(3)
        .satisfiesExactly(
            first ->
                assertThat(first)
                    .contains("\"event\":\"Begin\"", "\"participants\":[\"client\",\"a\""),
            sent ->
                assertThat(sent)
                    .contains("\"event\":\"Sent\"", "\"atNanos\":1000000", "\"weight\":\"NEWS\""),
            last ->
                assertThat(last).contains("\"event\":\"End\"", "{\"node\":\"a\",\"value\":\"x\"}"));
  }

  private void say(long message, long millis, String text, Weight weight) {
    events.add(
        new Sent(
            millis * MS,
            message,
            "a",
            "b",
            new MessageText("Name", text, text, "all of " + text, Tone.PLAIN, weight)));
  }

  private String text(boolean withRoutine) {
    return RecordingText.of(recording(), withRoutine, new Ink(false));
  }

  private Recording recording() {
    return new Recording(
        "A title",
        "./troupe",
        "A condition.",
        List.of("client", "a", "b"),
        Map.of(RoleLevel.TRIES, "proposer"),
        events,
        List.of(Table.of("End", List.of("node", "value"), List.of(List.of("a", "x")))),
        true,
        "All is well.");
  }
}
