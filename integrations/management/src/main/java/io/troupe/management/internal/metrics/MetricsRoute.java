package io.troupe.management.internal.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Router;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** {@code GET /metrics}, in Prometheus's text format. */
public final class MetricsRoute {
  private static final ContentType TEXT =
      ContentTypes.parse("text/plain; version=0.0.4; charset=utf-8");

  private MetricsRoute() {}

  public static void addTo(Router router, PrometheusMeterRegistry registry) {
    // The metrics, for Prometheus. See docs/reference/metrics.md.
    router.get(
        "/metrics",
        Access.OPEN,
        call ->
            CompletableFuture.completedStage(
                HttpResponse.create().withEntity(TEXT, registry.scrape().getBytes(UTF_8))));
  }
}
