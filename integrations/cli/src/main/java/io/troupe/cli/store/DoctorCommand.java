package io.troupe.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code troupe doctor}. */
@Command(
    name = "doctor",
    mixinStandardHelpOptions = true,
    description = {
      "Ask all nodes what they lack for production, and print each fix.",
      "",
      "Exits with 1 if there is a finding, or if a check could not look. To accept a code, add it"
          + " to troupe.management.doctor.accept."
    })
public final class DoctorCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Option(names = "--json", description = "Print JSON.")
  private boolean isJson;

  @Override
  public Integer call() throws CommandFailure {
    JsonNode diagnosis = connection.client().send(Request.get("/doctor"));
    try (Printer out = new Printer(spec)) {
      if (isJson) {
        out.json(diagnosis);
      } else {
        print(diagnosis, out);
      }
    }
    if (!diagnosis.path("ok").asBoolean()) {
      throw new CommandFailure(
          ExitCode.NO,
          "findings: %d; checks that could not look: %d"
              .formatted(diagnosis.path("findings").size(), diagnosis.path("unchecked").size()));
    }
    return ExitCode.OK;
  }

  private static void print(JsonNode diagnosis, Printer out) {
    if (!diagnosis.path("production").asBoolean()) {
      out.line(
          "not judged, as no node is a server: all listen only on loopback, and have a relative or"
              + " temporary troupe.data-dir");
      return;
    }
    diagnosis.path("findings").forEach(it -> print(it, it.path("severity").asText(), out));
    diagnosis.path("unchecked").forEach(it -> print(it, "could not look", out));
    diagnosis
        .path("accepted")
        .forEach(it -> out.line("accepted: " + headOf(it, it.path("severity").asText())));
    if (diagnosis.path("ok").asBoolean()) {
      out.line("no findings on " + String.join(", ", Json.texts(diagnosis.path("nodes"))));
    }
  }

  private static void print(JsonNode finding, String kind, Printer out) {
    out.warning(headOf(finding, kind));
    out.line("    to do: " + finding.path("remedy").asText());
    out.line("    steps: " + finding.path("manual").asText());
  }

  private static String headOf(JsonNode finding, String kind) {
    List<String> nodes = Json.texts(finding.path("nodes"));
    return "%s (%s)%s: %s"
        .formatted(
            finding.path("code").asText(),
            kind,
            nodes.isEmpty() ? "" : " on " + String.join(", ", nodes),
            finding.path("summary").asText());
  }
}
