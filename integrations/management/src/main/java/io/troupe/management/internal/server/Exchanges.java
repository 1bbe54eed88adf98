package io.troupe.management.internal.server;

import io.troupe.actors.spi.Stages;
import io.troupe.management.spi.HttpLimits;
import io.troupe.management.spi.Problem;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.scaladsl.model.EntityStreamSizeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives every request one answer within the limits, whatever its body and its handler do. */
public final class Exchanges {
  private static final Logger LOG = LoggerFactory.getLogger(Exchanges.class);

  private static final List<HttpHeader> SECURITY_HEADERS =
      List.of(
          RawHeader.create("Cache-Control", "no-store"),
          RawHeader.create(
              "Content-Security-Policy",
              "default-src 'self'; img-src 'self' data:; object-src 'none'; base-uri 'none';"
                  + " form-action 'self'; frame-ancestors 'none'"),
          RawHeader.create("Cross-Origin-Resource-Policy", "same-origin"),
          RawHeader.create("Referrer-Policy", "same-origin"),
          RawHeader.create("X-Content-Type-Options", "nosniff"),
          RawHeader.create("X-Frame-Options", "DENY"));

  private final ActorSystem<?> system;
  private final HttpLimits limits;

  public Exchanges(ActorSystem<?> system, HttpLimits limits) {
    this.system = system;
    this.limits = limits;
  }

  /**
   * Reads the body, and then calls the handler. The result never fails.
   *
   * @param handler may throw {@link Problem.Raised}, or fail with it
   */
  public CompletionStage<HttpResponse> answer(
      HttpRequest request, Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
    return withBody(request)
        .thenCompose(whole -> inTime(handler.apply(whole)))
        .exceptionally(Exchanges::failed)
        .thenApply(Exchanges::withSecurityHeaders);
  }

  private CompletionStage<HttpRequest> withBody(HttpRequest request) {
    RequestEntity body = request.entity();
    if (body.getContentLengthOption().orElse(0) > limits.maxBodyBytes()) {
      return CompletableFuture.failedStage(tooLarge().raised());
    } else if (body instanceof HttpEntity.Strict) {
      return CompletableFuture.completedStage(request);
    }
    return body.withSizeLimit(limits.maxBodyBytes())
        .toStrict(limits.bodyTimeout().toMillis(), limits.maxBodyBytes() + 1L, system)
        .handleAsync(
            (whole, failure) -> {
              if (failure != null) {
                throw unreadable(Stages.causeOf(failure)).raised();
              }
              return request.withEntity(whole);
            },
            system.dispatchers().lookup(DispatcherSelector.fromConfig(BoundedServer.DISPATCHER)));
  }

  /** The parser tells of a chunk that is too large only by its message. */
  private Problem unreadable(Throwable cause) {
    if (cause instanceof EntityStreamSizeException
        || String.valueOf(cause.getMessage()).contains("exceeds the configured limit")) {
      return tooLarge();
    } else if (cause instanceof TimeoutException) {
      return new Problem(
          408,
          "Body too late",
          "The body did not arrive within %s.body-timeout = %d ms."
              .formatted(limits.section(), limits.bodyTimeout().toMillis()));
    }
    return Problem.badRequest("The body is not complete: " + cause.getMessage());
  }

  private Problem tooLarge() {
    return new Problem(
        413,
        "Body too large",
        "A body has at most %d bytes: %s.max-body-bytes."
            .formatted(limits.maxBodyBytes(), limits.section()));
  }

  private CompletionStage<HttpResponse> inTime(CompletionStage<HttpResponse> answer) {
    CompletableFuture<HttpResponse> own = answer.toCompletableFuture();
    if (own.isDone()) {
      return own;
    }
    long millis = limits.requestTimeout().toMillis();
    return Timeouts.within(system, limits.requestTimeout(), own)
        .exceptionallyCompose(failure ->
            failure instanceof TimeoutException
                ? new Problem(
                        504,
                        "Outcome unknown",
                        "There was no answer within %d ms. A change may still happen: look at the status."
                            .formatted(millis))
                    .toStage()
                : CompletableFuture.failedStage(failure));
  }

  private static HttpResponse failed(Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    if (cause instanceof Problem.Raised raised) {
      return raised.problem().toResponse();
    }
    LOG.error("A request failed", cause);
    return Problem.internal().toResponse();
  }

  private static HttpResponse withSecurityHeaders(HttpResponse response) {
    return response.addHeaders(
        SECURITY_HEADERS.stream()
            .filter(header -> response.getHeader(header.name()).isEmpty())
            .toList());
  }
}
