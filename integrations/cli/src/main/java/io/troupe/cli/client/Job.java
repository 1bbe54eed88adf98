package io.troupe.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.Optional;

/** Long work on one node, which goes on when the command ends. */
public final class Job {
  private final NodeClient node;
  private final String id;
  private JsonNode latest;

  private Job(NodeClient node, JsonNode first) {
    this.node = node;
    this.id = first.path("id").asText();
    this.latest = first;
  }

  /** Starts a job on the first node that answers. */
  public static Job start(NodeClient client, Request request) throws CommandFailure {
    JsonNode first = client.send(request);
    if (!first.hasNonNull("id")) {
      throw new CommandFailure(
          ExitCode.UNKNOWN, client.address() + " did not name a job: is it a management port?");
    }
    return new Job(client.pinned(), first);
  }

  /** Returns a job that was started earlier. */
  public static Job find(NodeClient client, String id) throws CommandFailure {
    JsonNode first = client.send(Request.get("/jobs/" + Request.encoded(id)));
    return new Job(client.pinned(), first);
  }

  /**
   * Shows the progress until the job has ended, and returns its result.
   *
   * @throws CommandFailure if it is refused, or its outcome is unknown
   */
  public JsonNode await(Printer out) throws CommandFailure {
    if (isRunning()) {
      Polling.follow(node, out, () -> look(out));
    }
    String state = latest.path("state").asText();
    String message = latest.path("message").asText(state);
    return switch (state) {
      case "done" -> latest.path("result");
      case "refused" -> throw new CommandFailure(ExitCode.NO, message);
      default ->
          throw new CommandFailure(
              ExitCode.UNKNOWN, "it may be done in part, and is safe to repeat: " + message);
    };
  }

  private boolean isRunning() {
    return latest.path("state").asText().equals("running");
  }

  private Optional<String> look(Printer out) throws CommandFailure {
    Request request = Request.get("/jobs/" + Request.encoded(id));
    Answer answer = answerTo(request);
    if (answer.status() == 404) {
      throw new CommandFailure(
          ExitCode.UNKNOWN,
          "%s has forgotten the job %s, as after a restart. It may be done in part: repeat it"
              .formatted(node.address(), id));
    }
    try {
      latest = answer.orFail(request);
    } catch (CommandFailure e) {
      // A refused look, as with a token that was changed, does not mean that the job is refused.
      throw node.isTemporary(e)
          ? e
          : new CommandFailure(ExitCode.UNKNOWN, "the job " + id + " has begun: " + e.getMessage());
    }
    return isRunning() ? Optional.of(progress(latest, out::timedStep)) : Optional.empty();
  }

  /** Only the node of the job knows the job, so the advice to ask another node would mislead. */
  private Answer answerTo(Request request) throws CommandFailure {
    try {
      return node.answerTo(request);
    } catch (CommandFailure e) {
      throw e.exitCode() == ExitCode.UNAVAILABLE
          ? new CommandFailure(
              ExitCode.UNAVAILABLE,
              "%s, which runs the job, does not answer. If that node has ended, repeat the command"
                  .formatted(node.address()))
          : e;
    }
  }

  private interface StepText {
    String of(String step, long done, long total);
  }

  /** Returns a line about the step that a job is at. */
  public static String progress(JsonNode job) {
    return progress(job, Printer::step);
  }

  private static String progress(JsonNode job, StepText text) {
    JsonNode progress = job.path("progress");
    return text.of(
        progress.path("step").asText(job.path("kind").asText()),
        progress.path("done").asLong(),
        progress.path("total").asLong());
  }
}
