package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.Job;
import io.troupe.cli.client.Json;
import io.troupe.cli.console.Printer;
import java.util.Locale;
import java.util.Map;

/** Puts the state of a migration into words. */
final class MigrationReport {
  /** A node counts the lag of a worker no further. */
  private static final int MAX_LAG = 1_000;

  private MigrationReport() {}

  static void print(JsonNode migration, Printer out) {
    String node = migration.hasNonNull("node") ? ", on " + migration.path("node").asText() : "";
    out.line("phase: " + migration.path("phase").asText() + node);
    if (migration.hasNonNull("progress")) {
      out.line("now:   " + Job.progress(migration));
    }
    if (migration.hasNonNull("lagMillis")) {
      out.line(
          String.format(
              Locale.ROOT, "lag:   %.1f s", migration.path("lagMillis").asLong() / 1000.0));
    }
    if (migration.path("phase").asText().matches("following|cut-over")
        && !migration.path("hasTriggers").asBoolean()) {
      out.line("mode:  no triggers, so the cutover and a rollback compare all data");
    }
    if (migration.hasNonNull("problem")) {
      out.warning(
          "the migration cannot copy, and tries again: " + migration.path("problem").asText());
    }
    if (migration.hasNonNull("verification")
        && !migration.path("phase").asText().equals("rolled-back")) {
      printVerification(migration.path("verification"), out);
    }
    if (migration.path("refusedCount").asInt() > 0) {
      out.warning("refused ids: " + migration.path("refusedCount").asInt());
    }
    for (Map.Entry<String, JsonNode> worker : migration.path("workers").properties()) {
      long lag = worker.getValue().asLong();
      out.line(
          String.format(
              Locale.ROOT,
              "worker %s: %s%,d events behind",
              worker.getKey(),
              lag == MAX_LAG ? "at least " : "",
              lag));
    }
    JobReport.warnings(migration).forEach(out::warning);
    Json.texts(migration.path("obstacles"))
        .forEach(why -> out.line("holds the cutover up: " + why));
    printOffsets(migration, out);
    out.line("next:  " + migration.path("next").asText());
  }

  private static void printVerification(JsonNode found, Printer out) {
    out.line(
        "verified: %,d same, %,d different, %,d failed, %,d in use and not compared"
            .formatted(
                found.path("same").asLong(),
                found.path("different").asLong(),
                found.path("failed").asLong(),
                found.path("behind").asLong()));
    found
        .path("findings")
        .properties()
        .forEach(id -> out.warning(id.getKey() + ": " + id.getValue().asText()));
    Json.texts(found.path("warnings")).forEach(out::line);
  }

  private static void printOffsets(JsonNode migration, Printer out) {
    JobReport.printOffsets(migration, out);
    Json.texts(migration.path("statements")).forEach(out::line);
  }
}
