package io.troupe.management.internal.node;

import com.typesafe.config.Config;
import io.troupe.sharding.HealthAnswer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses the probe of readiness ahead of Pekko Management while Troupe's check says no. Pekko
 * Management would log a warning for each poll of every start and stop. Thread-safe.
 */
final class ReadinessProbe {
  private static final Logger LOG = LoggerFactory.getLogger(ReadinessProbe.class);
  private static final String CHECKS = "pekko.management.health-checks.";
  private static final String CHECK = Check.Readiness.class.getName();

  private final String path;
  private final boolean hasCheck;
  private final Supplier<CompletionStage<HealthAnswer>> readiness;
  private final AtomicReference<List<String>> logged = new AtomicReference<>(List.of());

  ReadinessProbe(Config config, Supplier<CompletionStage<HealthAnswer>> readiness) {
    this.path = "/" + config.getString(CHECKS + "readiness-path");
    this.hasCheck = config.getObject(CHECKS + "readiness-checks").unwrapped().containsValue(CHECK);
    this.readiness = readiness;
  }

  /**
   * Answers any request for the routes of Pekko Management.
   *
   * @param base the base path of those routes
   */
  CompletionStage<HttpResponse> answer(
      HttpRequest request, String base, Supplier<CompletionStage<HttpResponse>> ofPekko) {
    if (!hasCheck
        || !request.method().equals(HttpMethods.GET)
        || !request.getUri().getPathString().equals(base + path)) {
      return ofPekko.get();
    }
    return readiness
        .get()
        .thenCompose(now -> {
          boolean isNews = !now.reasons().equals(logged.getAndSet(now.reasons()));
          return now.isYes()
              ? ofPekko.get()
              : CompletableFuture.completedStage(refusal(now, isNews));
        });
  }

  private static HttpResponse refusal(HealthAnswer now, boolean isNews) {
    String why = String.join("; ", now.reasons());
    if (isNews) {
      LOG.info("The probe of readiness is refused: {}", why);
    }
    return HttpResponse.create()
        .withStatus(500)
        .withEntity("Health Check Failed: Check [" + CHECK + "] failed: Troupe: " + why);
  }
}
