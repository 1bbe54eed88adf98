package io.troupe.app.http;

import io.troupe.management.spi.ApplicationServer;
import io.troupe.management.spi.Problem;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** {@code /groups} and {@code /shards}: other paths for routes of {@code troupe-management}. */
final class ManagementPaths {
  private static final Duration FOUNDING_WAIT = Duration.ofSeconds(30);
  private static final long RETRY_MILLIS = 100;

  private final ApplicationServer server;

  ManagementPaths(ApplicationServer server) {
    this.server = server;
  }

  CompletionStage<HttpResponse> groups(HttpRequest request) {
    return server.forward(request, "/troupe" + request.getUri().getPathString());
  }

  /** Waits a while for the cluster to be founded, as scripts ask right after the start. */
  CompletionStage<HttpResponse> shards(HttpRequest request) {
    return shards(request, System.nanoTime() + FOUNDING_WAIT.toNanos());
  }

  /** Answers {@code /shards/drain/NODE} and {@code /shards/admit/NODE}. */
  CompletionStage<HttpResponse> change(HttpRequest request) {
    String[] path = request.getUri().getPathString().split("/", -1);
    return server.forward(
        request.withMethod(HttpMethods.POST), "/troupe/nodes/" + path[3] + "/" + path[2]);
  }

  private CompletionStage<HttpResponse> shards(HttpRequest request, long deadline) {
    return CompletableFuture.completedStage(request)
        .thenCompose(same -> server.forward(same, "/troupe/status"))
        .exceptionallyCompose(failure ->
            isTooEarly(failure) && System.nanoTime() - deadline < 0
                ? CompletableFuture.supplyAsync(
                        () -> request,
                        CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS))
                    .thenCompose(same -> shards(same, deadline))
                : CompletableFuture.failedStage(failure));
  }

  private static boolean isTooEarly(Throwable failure) {
    return failure instanceof CompletionException
        && failure.getCause() instanceof Problem.Raised raised
        && raised.problem().status() == 503;
  }
}
