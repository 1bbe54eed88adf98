package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.troupe.cli.client.Job;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Polling;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Has a node copy from other plugins, once or round after round. Each round is a job. */
final class CopyRounds {
  private static final String ROUTE = "/copy-from";
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The longest time for which a failing round is repeated, as while the database restarts. */
  private static final Duration MAX_OUTAGE = Duration.ofMinutes(15);

  /** Half of what a node takes in one request by default. */
  private static final int PART_BYTES = 32 << 10;

  private final NodeClient client;
  private final Map<String, Object> source;
  private final List<String> ids;
  private final Printer out;

  /**
   * @param source the fields of the request that name plugins and tags
   */
  CopyRounds(NodeClient client, Map<String, Object> source, List<String> ids, Printer out) {
    this.client = client;
    this.source = source;
    this.ids = ids;
    this.out = out;
  }

  void once(boolean isOnlyChanges) throws CommandFailure {
    awaitEarlierRound();
    JobReport.print("copied", round(isOnlyChanges), out);
  }

  /** Ends only if a round is refused or keeps failing, or the command is interrupted. */
  void follow(boolean beginsWithChanges) throws CommandFailure {
    awaitEarlierRound();
    Set<String> shown = Set.of();
    for (long number = 1; ; number++) {
      long startNanos = System.nanoTime();
      JsonNode result = repeatedRound(beginsWithChanges || number > 1, /* hasWorked= */ number > 1);
      List<String> warnings = JobReport.warnings(result);
      for (String warning : warnings) {
        if (!shown.contains(warning)) {
          out.warning(warning);
        }
      }
      shown = Set.copyOf(warnings);
      int refused = result.path("refused").size();
      out.done(
          String.format(
              Locale.ROOT,
              "%s in %.1f s%s",
              JobReport.counted("round " + number, result),
              (System.nanoTime() - startNanos) / 1e9,
              refused == 0 ? "" : ", refused " + refused));
      Polling.pause(PAUSE);
    }
  }

  /** A source that has never answered may have wrong settings, so its failure ends the command. */
  private JsonNode repeatedRound(boolean isOnlyChanges, boolean hasWorked) throws CommandFailure {
    String shown = null;
    long firstFailureNanos = 0;
    while (true) {
      try {
        return round(isOnlyChanges);
      } catch (CommandFailure e) {
        String why = String.valueOf(e.getMessage());
        firstFailureNanos = shown == null ? System.nanoTime() : firstFailureNanos;
        boolean hasAnswered = hasWorked || shown != null || why.contains(" has gone away: ");
        // A node says "cannot copy" of a failure, and not of a request that breaks a rule.
        boolean mayPass = e.exitCode() == ExitCode.UNKNOWN || why.startsWith("cannot copy: ");
        if (!hasAnswered
            || !mayPass
            || Thread.currentThread().isInterrupted()
            || System.nanoTime() - firstFailureNanos > MAX_OUTAGE.toNanos()) {
          throw e;
        } else if (!why.equals(shown)) {
          out.warning(
              "the round has failed, and is repeated for up to %s minutes: %s"
                  .formatted(MAX_OUTAGE.toMinutes(), why));
        }
        shown = why;
        Polling.pause(PAUSE);
      }
    }
  }

  /** The last round of an interrupted command goes on, and the node would refuse a second copy. */
  private void awaitEarlierRound() throws CommandFailure {
    for (JsonNode job : client.send(Request.get("/jobs"))) {
      if (job.path("kind").asText().equals("copy-from")
          && job.path("state").asText().equals("running")) {
        String id = job.path("id").asText();
        out.line("waiting for the copy that runs already, job " + id);
        try {
          JobReport.warnings(Job.find(client, id).await(out)).forEach(out::warning);
        } catch (CommandFailure e) {
          out.warning("job " + id + ": " + e.getMessage());
        }
      }
    }
  }

  private JsonNode round(boolean isOnlyChanges) throws CommandFailure {
    Map<String, Object> body = new HashMap<>(source);
    if (isOnlyChanges) {
      body.put("changes", true);
    }
    NodeClient node = client;
    Map<String, Object> part = new HashMap<>();
    for (int from = 0; from < ids.size(); ) {
      out.progress(Printer.step("sending ids", from, ids.size()));
      int to = endOfPart(from);
      part.put("ids", ids.subList(from, to));
      String list = node.send(Request.post(ROUTE + "/ids", part)).path("idList").asText();
      part.put("idList", list);
      body.put("idList", list);
      node = node.pinned();
      from = to;
    }
    return Job.start(node, Request.post(ROUTE, body)).await(out);
  }

  private int endOfPart(int from) {
    int to = from;
    for (long bytes = 0; to < ids.size() && bytes < PART_BYTES; to++) {
      bytes += TextNode.valueOf(ids.get(to)).toString().getBytes(StandardCharsets.UTF_8).length + 1;
    }
    return to;
  }
}
