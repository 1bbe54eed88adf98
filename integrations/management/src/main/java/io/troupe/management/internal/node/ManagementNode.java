package io.troupe.management.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.spi.FailedStart;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.management.internal.audit.AuditedRequests;
import io.troupe.management.internal.routes.Store;
import io.troupe.management.internal.security.Endpoints;
import io.troupe.management.internal.security.Guard;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.HttpLimits;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * The Pekko extension that holds a node's routes and their guard, whichever server they are on. It
 * starts with the ActorSystem, which a wrong setting ends. Thread-safe.
 */
public final class ManagementNode implements Extension {
  private final ManagementSettings settings;
  private final Store store;
  private final Router router;
  private final AuditedRequests requests;
  private final ManagementPort port;

  private ManagementNode(ActorSystem<?> system) {
    this.settings = ManagementSettings.read(system.settings().config(), () -> directoryOf(system));
    this.store = new Store(system);
    this.router = AllRoutes.of(system, store, settings.locations());
    this.requests = new AuditedRequests(system, settings.guard(), limits().requestTimeout());
    ReadinessProbe readiness = new ReadinessProbe(system.settings().config(), store::readiness);
    this.port = new ManagementPort(system, settings, requests, this::answer, readiness);
    port.open();
  }

  private static Optional<Path> directoryOf(ActorSystem<?> system) {
    ReplicaHost host = ReplicaHost.get(system);
    return host.self().map(_ -> host.directory(""));
  }

  public static ManagementNode get(ActorSystem<?> system) {
    return Id.INSTANCE.apply(system);
  }

  public Guard guard() {
    return settings.guard();
  }

  public AuditedRequests requests() {
    return requests;
  }

  public List<Router.Route> routes() {
    return router.routes();
  }

  public HttpLimits limits() {
    return settings.limits();
  }

  public ManagementPort port() {
    return port;
  }

  Store store() {
    return store;
  }

  /**
   * Returns whether a path is Troupe's to answer.
   *
   * @param path percent-encoded
   */
  public boolean serves(String path) {
    return (path + "/").startsWith("/troupe/") || router.find("GET", segments(path)).isPresent();
  }

  /**
   * Answers a request if the guard lets it in.
   *
   * @param request with its body in memory
   * @param path in place of the request's own, and percent-encoded
   */
  public CompletionStage<HttpResponse> answer(
      HttpRequest request, String path, Endpoints endpoints) {
    Router.Match match =
        router
            .find(request.method().name(), segments(path))
            .orElseGet(() -> new Router.Match(Access.OPEN, any -> unmatched(path)));
    if (settings.isReadOnly() && match.access() == Access.CHANGE) {
      Problem readOnly =
          new Problem(
              403,
              "Read-only",
              "This node takes no changes: set troupe.management.read-only = off.");
      match =
          new Router.Match(
              Access.CHANGE, any -> readOnly.toStage(), match.pattern(), match.segments());
    }
    return requests.answer(request, endpoints, match);
  }

  private static CompletionStage<HttpResponse> unmatched(String path) {
    if (path.equals("/troupe")) {
      return CompletableFuture.completedStage(
          HttpResponse.create().withStatus(302).addHeader(RawHeader.create("Location", "troupe/")));
    }
    return new Problem(
            404,
            "No such path",
            path + " is not served here: try /troupe/status, /troupe/groups or /troupe/jobs.")
        .toStage();
  }

  /** In a path, a plus stands for itself. */
  private static List<String> segments(String path) {
    return Stream.of(path.split("/", -1))
        .skip(1)
        .map(segment -> URLDecoder.decode(segment.replace("+", "%2B"), UTF_8))
        .toList();
  }

  /** The extension's id, by which Pekko starts it with the system. */
  public static final class Id extends ExtensionId<ManagementNode> {
    private static final Id INSTANCE = new Id();

    private Id() {}

    public static Id getInstance() {
      return INSTANCE;
    }

    @Override
    public ManagementNode createExtension(ActorSystem<?> system) {
      return FailedStart.guard(system, () -> new ManagementNode(system));
    }
  }
}
