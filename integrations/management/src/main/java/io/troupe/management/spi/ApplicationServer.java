package io.troupe.management.spi;

import io.troupe.management.internal.node.ManagementNode;
import io.troupe.management.internal.server.BoundedServer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A further port, for an application's own routes and Troupe's, with the same guard and bounds. */
public final class ApplicationServer {
  private static final Logger LOG = LoggerFactory.getLogger(ApplicationServer.class);

  private final ActorSystem<?> system;
  private final ManagementNode node;

  public ApplicationServer(ActorSystem<?> system) {
    this.system = system;
    this.node = ManagementNode.get(system);
  }

  /** Returns the limits of the management port. */
  public HttpLimits managementLimits() {
    return node.limits();
  }

  /**
   * Binds a port until the ActorSystem stops, and warns if that is beyond loopback.
   *
   * @param grace the time for requests under way when it stops
   * @param access tells the kind of each request that is the application's
   * @param handler answers those that the guard lets in; their bodies are in memory
   * @return the bound address; fails if it cannot be bound
   */
  public CompletionStage<InetSocketAddress> bind(
      InetSocketAddress address,
      HttpLimits limits,
      Duration grace,
      Function<HttpRequest, Access> access,
      Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
    BoundedServer.Handler all =
        (request, endpoints) -> {
          String path = request.getUri().getPathString();
          return node.serves(path)
              ? node.answer(request, path, endpoints)
              : node.requests()
                  .answer(request, endpoints, new Router.Match(access.apply(request), handler));
        };
    return BoundedServer.bind(system, address, limits, Optional.empty(), all)
        .thenApply(binding -> {
          CoordinatedShutdown.get(system)
              .addTask(
                  CoordinatedShutdown.PhaseServiceUnbind(),
                  "troupe-application-unbind",
                  () -> binding.close(grace));
          node.guard()
              .warning(binding.address(), false)
              .ifPresent(why -> LOG.warn("The HTTP API ({}.host) {}", limits.section(), why));
          return binding.address();
        });
  }
}
