package io.troupe.app.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.troupe.actors.MembersChangeException;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * The reason why a request was not done, as a JSON problem (RFC 9457).
 *
 * @param status the HTTP status
 * @param title the kind of problem, in a few words that never change
 * @param detail this case: what is wrong, and what to do
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record Problem(
    @JsonProperty("status") int status,
    @JsonProperty("title") String title,
    @JsonProperty("detail") String detail) {
  static final ContentType CONTENT_TYPE = ContentTypes.parse("application/problem+json");

  static Problem badRequest(String detail) {
    return new Problem(400, "Bad request", detail);
  }

  static Problem noSuchPath(String path) {
    return new Problem(
        404,
        "No such path",
        path
            + " is not served here: try /accounts/{account}, /accounts/{account}/history,"
            + " /kv/{key} (with / in a key as %2F), /groups, /groups/{name}, /status or /digest.");
  }

  static Problem noSuchKey(String key) {
    return new Problem(404, "No such key", "The key \"" + key + "\" has no value.");
  }

  static Problem methodNotAllowed(String method, String allowed) {
    return new Problem(
        405, "Method not allowed", method + " does not work here: use " + allowed + ".");
  }

  static Problem bodyTooLate(HttpSettings settings) {
    return new Problem(
        408,
        "Body too late",
        String.format(
            "The body did not arrive within %s.body-timeout = %d ms.",
            HttpSettings.PATH, settings.bodyTimeout().toMillis()));
  }

  static Problem conditionFailed(OptionalLong version) {
    String present =
        version.isPresent()
            ? "the key's value has the ETag " + ETags.of(version.getAsLong())
            : "the key has no value";
    return new Problem(
        412,
        "Condition failed",
        "Nothing was written: " + present + ". Read it again, and decide again.");
  }

  static Problem bodyTooLarge(HttpSettings settings) {
    return new Problem(
        413,
        "Body too large",
        String.format(
            "A value has at most %d bytes: %s.",
            settings.maxBodyBytes(), HttpSettings.MAX_BODY_KEY));
  }

  /**
   * Answers a change of members that failed: 409 if nothing is changed, 504 if that is unknown.
   *
   * @param refusedTitle the title of a refusal
   */
  static HttpResponse notChanged(String refusedTitle, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof MembersChangeException.Refused refused) {
      return new Problem(409, refusedTitle, String.valueOf(refused.getMessage())).toResponse();
    } else if (cause instanceof MembersChangeException unknown) {
      return changeUnknown(String.valueOf(unknown.getMessage()));
    }
    throw new CompletionException(cause);
  }

  static HttpResponse changeUnknown(String why) {
    String advice = "The change may have happened, now or later, or not: look at the status.";
    return new Problem(504, "Outcome unknown", advice + " (" + why + ")").toResponse();
  }

  /** The replica here is stopped, or still reads its log. */
  static HttpResponse notRunning(Throwable failure) {
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    return new Problem(503, "Group not running", "Try again, or ask another node: " + cause)
        .toResponse();
  }

  static Problem internal() {
    return new Problem(500, "Internal error", "This is a bug. The node's log has the details.");
  }

  HttpResponse toResponse() {
    return Json.response(status, CONTENT_TYPE, this);
  }
}
