package io.troupe.demo.recording;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.troupe.demo.recording.RecordedEvent.Acted;
import io.troupe.demo.recording.RecordedEvent.Delivered;
import io.troupe.demo.recording.RecordedEvent.Fault;
import io.troupe.demo.recording.RecordedEvent.Lost;
import io.troupe.demo.recording.RecordedEvent.RoleChanged;
import io.troupe.demo.recording.RecordedEvent.RoleLevel;
import io.troupe.demo.recording.RecordedEvent.Sent;
import io.troupe.demo.recording.RecordedEvent.Skipped;
import java.util.Locale;

/** The fields that each line of a recording has in version 1 of the JSON. */
final class VersionOneFields {
  private VersionOneFields() {}

  static ObjectNode ofBegin(Recording recording) {
    ObjectNode json =
        line("story")
            .put("title", recording.title())
            .put("command", recording.command())
            .put("premise", recording.conditions());
    recording.participants().forEach(json.putArray("cast")::add);
    return json;
  }

  /** Returns the kind of the last line; its other fields are the same in both versions. */
  static ObjectNode ofEnd() {
    return line("ending");
  }

  static ObjectNode of(RecordedEvent event) {
    return switch (event) {
      case Sent sent -> onSent(sent);
      case Delivered delivered -> line("delivered", delivered).put("message", delivered.message());
      case Lost lost -> line("lost", lost).put("message", lost.message()).put("why", lost.why());
      case RoleChanged changed -> onRoleChanged(changed);
      case Acted acted -> onActed(acted);
      case Fault fault -> onFault(fault);
      case Skipped skipped -> line("skipped", skipped);
    };
  }

  private static ObjectNode onSent(Sent event) {
    MessageText text = event.text();
    return line("sent", event)
        .put("message", event.message())
        .put("from", event.from())
        .put("to", event.to())
        .put("name", text.name())
        .put("text", text.text())
        .put("detail", text.detail())
        .put("weight", lowerCase(text.weight()));
  }

  private static ObjectNode onRoleChanged(RoleChanged event) {
    String part = event.level() == RoleLevel.TRIES ? "strives" : lowerCase(event.level());
    return line("became", event)
        .put("who", event.node())
        .put("part", part)
        .put("role", event.what())
        .put("why", event.why());
  }

  private static ObjectNode onActed(Acted event) {
    return line("did", event)
        .put("who", event.node())
        .put("deed", event.what())
        .put("why", event.why());
  }

  private static ObjectNode onFault(Fault event) {
    ObjectNode json = line(lowerCase(event.kind()), event);
    event.nodes().forEach(json.putArray("whom")::add);
    return json.put("text", event.what());
  }

  private static ObjectNode line(String what, RecordedEvent event) {
    return line(what).put("ms", event.atNanos() / 1e6);
  }

  private static ObjectNode line(String what) {
    return JsonNodeFactory.instance.objectNode().put("what", what);
  }

  private static String lowerCase(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
