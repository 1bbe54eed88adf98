package io.troupe.management.internal.server;

import io.troupe.management.spi.Problem;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.http.ParsingErrorHandler;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.scaladsl.model.ErrorInfo;
import org.apache.pekko.http.scaladsl.model.StatusCode;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;

/**
 * Answers what is not even a request, in the same form as everything else. Pekko HTTP closes the
 * connection afterwards. Loaded by name, through {@link #MODULE$}.
 */
public final class ParsingErrors extends ParsingErrorHandler {
  /** The instance, under the name where Pekko HTTP looks for it: that of a Scala object. */
  @SuppressWarnings("checkstyle:ConstantName")
  public static final ParsingErrors MODULE$ = new ParsingErrors();

  private static final int NOT_IMPLEMENTED = 501;

  private ParsingErrors() {}

  @Override
  public HttpResponse handle(
      StatusCode status, ErrorInfo info, LoggingAdapter log, ServerSettings settings) {
    if (status.intValue() == NOT_IMPLEMENTED && info.summary().contains("method")) {
      return Problem.methodNotAllowed("This method", "GET, HEAD, PUT, DELETE, POST");
    }
    String detail = info.detail().isEmpty() ? info.summary() : info.formatPretty();
    return new Problem(status.intValue(), status.reason(), detail).toResponse();
  }
}
