package io.troupe.management.spi;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.troupe.actors.spi.Stages;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * The reason why a request was not done, as a JSON problem (RFC 9457).
 *
 * @param status the HTTP status
 * @param title the kind of problem, in a few words that never change
 * @param detail this case: what is wrong, and what to do
 */
public record Problem(
    @JsonProperty("status") int status,
    @JsonProperty("title") String title,
    @JsonProperty("detail") String detail) {
  private static final ContentType CONTENT_TYPE = ContentTypes.parse("application/problem+json");

  public static Problem badRequest(String detail) {
    return new Problem(400, "Bad request", detail);
  }

  /** Returns 405, with the header {@code Allow}. */
  public static HttpResponse methodNotAllowed(String method, String allowed) {
    return new Problem(
            405, "Method not allowed", method + " does not work here: use " + allowed + ".")
        .toResponse()
        .addHeader(RawHeader.create("Allow", allowed));
  }

  public static Problem changeUnknown(String why) {
    String advice = "The change may have happened, now or later, or not: look at the status.";
    return new Problem(504, "Outcome unknown", advice + " (" + why + ")");
  }

  /** The replica on this node is stopped, or still reads its log. */
  public static HttpResponse groupNotRunning(Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    return new Problem(503, "Group not running", "Try again, or ask another node: " + cause)
        .toResponse();
  }

  public static Problem internal() {
    return new Problem(500, "Internal error", "This is a bug. The node's log has the details.");
  }

  /** Returns "refused" if nothing was changed, and "unknown" if something may have been. */
  @JsonProperty("outcome")
  public String outcome() {
    return status == 500 || status == 504 ? "unknown" : "refused";
  }

  public HttpResponse toResponse() {
    return Json.response(status, CONTENT_TYPE, this);
  }

  public CompletionStage<HttpResponse> toStage() {
    return CompletableFuture.completedStage(toResponse());
  }

  /** Returns an exception that ends a request with this problem. */
  public Raised raised() {
    return new Raised(this);
  }

  /** Ends a request with a problem, when a handler throws it or fails with it. */
  public static final class Raised extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    private Raised(Problem problem) {
      super(problem.detail(), null, false, false);
      this.problem = problem;
    }

    public Problem problem() {
      return problem;
    }
  }
}
