package shop;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.troupe.projection.ProjectionWorkers;
import io.troupe.projection.ReplicatedProjection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.javadsl.SourceProvider;

/**
 * Posts each order to a web hook, until that accepts it. After a failure an order may be posted
 * again, so its id is the request's {@code Idempotency-Key}.
 */
final class OrderHook extends Handler<EventEnvelope<Cart.Ordered>> {
  private static final String NAME = "order-hook";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final URI hook;

  private OrderHook(URI hook) {
    this.hook = hook;
  }

  /** Runs one worker in the cluster. Its offset is in the store. */
  static void start(ActorSystem<?> system, URI hook) {
    ProjectionWorkers.get(system).init(NAME, 1, worker -> projection(system, hook));
  }

  private static Projection<?> projection(ActorSystem<?> system, URI hook) {
    SourceProvider<Offset, EventEnvelope<Cart.Ordered>> orders =
        EventSourcedProvider.eventsByTag(system, "troupe.sharding.query", Cart.ORDERS);
    return ReplicatedProjection.atLeastOnce(
            ProjectionId.of(NAME, Cart.ORDERS), orders, () -> new OrderHook(hook))
        .withRestartBackoff(Duration.ofMillis(200), Duration.ofSeconds(10), 0.2);
  }

  @Override
  public CompletionStage<Done> process(EventEnvelope<Cart.Ordered> envelope)
      throws JsonProcessingException {
    Cart.Ordered order = envelope.event();
    HttpRequest request =
        HttpRequest.newBuilder(hook)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", order.id())
            .POST(BodyPublishers.ofByteArray(Http.JSON.writeValueAsBytes(order)))
            .build();
    return HTTP.sendAsync(request, BodyHandlers.discarding())
        .thenApply(
            response -> {
              if (response.statusCode() / 100 != 2) {
                throw new IllegalStateException(hook + " answers " + response.statusCode());
              }
              return Done.getInstance();
            });
  }
}
