package io.troupe.management.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.SurroundingsSetup;
import io.troupe.actors.spi.TlsPorts;
import io.troupe.management.internal.audit.AuditedRequests;
import io.troupe.management.internal.doctor.Doctor;
import io.troupe.management.internal.security.Endpoints;
import io.troupe.management.internal.security.Exposure;
import io.troupe.management.internal.security.Guard;
import io.troupe.management.internal.security.Tls;
import io.troupe.management.internal.server.BoundedServer;
import io.troupe.management.internal.server.BoundedServer.Binding;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.HttpLimits;
import io.troupe.management.spi.Router;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.sharding.spi.StorePresence;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.management.javadsl.PekkoManagement;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves all routes of Pekko Management on its port, until the application takes them to serve them
 * itself. A port that cannot be bound never ends the application. Thread-safe.
 */
public final class ManagementPort {
  private static final Logger LOG = LoggerFactory.getLogger(ManagementPort.class);
  private static final String HTTP = "pekko.management.http.";
  private static final long CLOSE_TIMEOUT_SECONDS = 30;

  private final ActorSystem<?> system;
  private final Section section;
  private final HttpLimits limits;
  private final Guard guard;
  private final AuditedRequests requests;
  private final OwnRoutes ownRoutes;
  private final ReadinessProbe readiness;
  private final @Nullable Tls tls;
  private final boolean isWanted;
  private final CompletableFuture<Optional<Binding>> binding = new CompletableFuture<>();

  /** The thread that asks Pekko Management for the routes on behalf of this class. */
  private volatile @Nullable Thread opener;

  /** Set once the port is to be closed. */
  private volatile @Nullable CompletableFuture<Done> closed;

  /** Answers with one of Troupe's routes, given the path below Pekko Management's base path. */
  interface OwnRoutes {
    CompletionStage<HttpResponse> answer(HttpRequest request, String path, Endpoints endpoints);
  }

  ManagementPort(
      ActorSystem<?> system,
      ManagementSettings settings,
      AuditedRequests requests,
      OwnRoutes ownRoutes,
      ReadinessProbe readiness) {
    this.system = system;
    this.section = settings.section();
    this.limits = settings.limits();
    this.guard = settings.guard();
    this.requests = requests;
    this.ownRoutes = ownRoutes;
    this.readiness = readiness;
    this.tls = settings.tls().orElse(null);
    this.isWanted = settings.server().orElseGet(this::isWantedByDefault);
  }

  /** Completes when the port is bound; with empty if Troupe does not serve it. */
  public CompletionStage<Optional<Binding>> binding() {
    return binding.thenApply(bound -> bound.filter(any -> closed == null));
  }

  /** Returns at once: Pekko Management loads extensions, which must not wait for this one. */
  void open() {
    if (!isWanted) {
      binding.complete(Optional.empty());
      return;
    }
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
            "troupe-management-unbind",
            this::close);
    CompletableFuture.completedStage(Done.getInstance())
        .thenComposeAsync(
            now -> closed == null ? bind() : CompletableFuture.completedStage(Optional.empty()),
            system.dispatchers().lookup(DispatcherSelector.fromConfig("troupe.io-dispatcher")))
        .exceptionally(this::notBound)
        .thenAccept(binding::complete);
  }

  /**
   * Frees the port, unless it is this class that has taken the routes. Blocks until then.
   *
   * @param address where Pekko Management listens, if it is started
   * @throws io.troupe.actors.TroupeConfigurationException if that port lacks TLS
   */
  void onRoutesTaken(InetSocketAddress address, boolean hasTls) {
    if (Thread.currentThread().equals(opener)) {
      return;
    }
    if (ReplicaHost.get(system).self().isPresent()
        || StorePresence.isConfigured(section.config())) {
      Exposure.requireTls(
          section.config(), address, hasTls, "Give Pekko Management an HttpsConnectionContext");
    }
    try {
      close().get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("Troupe's management port may still be bound", e);
    }
    LOG.info(
        "The application serves Pekko Management's routes itself, so pekko.http.server bounds their"
            + " connections, not troupe.management");
    guard.warning(address, hasTls).ifPresent(why -> LOG.warn("Pekko Management {}", why));
    Doctor.get(system).setPort(address);
    if (tls != null) {
      LOG.warn(
          "troupe.management.tls.key-store is not used, as the application starts Pekko Management."
              + " Give that an HttpsConnectionContext, or set troupe.management.server = on and do"
              + " not start it");
    }
  }

  private synchronized CompletableFuture<Done> close() {
    if (closed == null) {
      closed =
          binding.thenCompose(bound ->
              bound
                  .map(it -> it.close(Duration.ZERO))
                  .orElse(CompletableFuture.completedStage(Done.getInstance())));
    }
    return closed;
  }

  /**
   * An application with routes of other libraries starts Pekko Management itself, and Cluster
   * Bootstrap fails if its routes are taken twice. A simulated node has no ports.
   */
  private boolean isWantedByDefault() {
    Config config = section.config();
    boolean usesTroupe =
        StorePresence.isConfigured(config)
            || (config.hasPath("troupe.node-id") && !config.getString("troupe.node-id").isEmpty());
    boolean hasOtherRoutes = ManagementSettings.hasOtherRoutes(config);
    if (usesTroupe && hasOtherRoutes) {
      LOG.info(
          "Troupe's routes are served once the application starts Pekko Management. If it does"
              + " not, set troupe.management.server = on");
    }
    return usesTroupe
        && !hasOtherRoutes
        && system.settings().setup().get(SurroundingsSetup.class).isEmpty();
  }

  private CompletionStage<Optional<Binding>> bind() {
    var routes = takeRoutes().handler(system);
    String base =
        PekkoManagement.get(system).settings().getBasePath().map(it -> "/" + it).orElse("");
    BoundedServer.Handler handler =
        (request, endpoints) -> {
          String path = request.getUri().getPathString();
          // Through Pekko Management, a request for Troupe would be guarded and audited twice.
          if (path.startsWith(base + "/troupe/")) {
            return ownRoutes.answer(request, path.substring(base.length()), endpoints);
          }
          Access access = Guard.isRead(request) ? Access.OPEN : Access.CHANGE;
          return requests.answer(
              request,
              endpoints,
              new Router.Match(access, it -> readiness.answer(it, base, () -> call(routes, it))));
        };
    InetSocketAddress address = configuredAddress();
    if (address.isUnresolved()) {
      throw new IllegalArgumentException("the host " + address.getHostString() + " is unknown");
    }
    boolean mayTakeAnyPort =
        address.getAddress().isLoopbackAddress()
            && Stream.of("port", "bind-port")
                .noneMatch(
                    key -> ManagementSettings.isSetByApplication(section.config(), HTTP + key));
    if (tls != null) {
      TlsPorts.get(system).watch("management port", tls::state);
    }
    InetSocketAddress anyPort = new InetSocketAddress(address.getAddress(), 0);
    return bind(mayTakeAnyPort && isTaken(address) ? anyPort : address, handler)
        .exceptionallyCompose(failure ->
            mayTakeAnyPort ? bind(anyPort, handler) : CompletableFuture.failedStage(failure))
        .thenApply(bound -> announced(bound, address));
  }

  private CompletionStage<Binding> bind(InetSocketAddress address, BoundedServer.Handler handler) {
    return BoundedServer.bind(system, address, limits, Optional.ofNullable(tls), handler);
  }

  private Route takeRoutes() {
    PekkoManagement management = PekkoManagement.get(system);
    opener = Thread.currentThread();
    try {
      return management.getRoutes(settings ->
          tls == null
              ? settings
              : settings.withHttpsConnectionContext(ConnectionContext.httpsServer(tls.context())));
    } finally {
      opener = null;
    }
  }

  private static CompletionStage<HttpResponse> call(
      org.apache.pekko.japi.function.Function<HttpRequest, CompletionStage<HttpResponse>> routes,
      HttpRequest request) {
    try {
      return routes.apply(request);
    } catch (Exception e) {
      return CompletableFuture.failedStage(e);
    }
  }

  private InetSocketAddress configuredAddress() {
    String host = ManagementSettings.host(section.config());
    return new InetSocketAddress(
        host, PekkoManagement.get(system).settings().getHttpEffectiveBindPort());
  }

  /** Pekko logs an error for a port that it cannot bind, which is none here. */
  private static boolean isTaken(InetSocketAddress address) {
    try (ServerSocket probe = new ServerSocket()) {
      probe.bind(address);
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  private Optional<Binding> announced(Binding bound, InetSocketAddress configured) {
    Doctor.get(system).setPort(configured);
    int port = bound.address().getPort();
    String host = configured.getHostString();
    LOG.info(
        "Management is at {}://{}:{}{}",
        tls == null ? "http" : "https",
        host.contains(":") ? "[" + host + "]" : host,
        port,
        configured.getPort() == 0 || configured.getPort() == port
            ? ""
            : ", as port %d is taken. Choose one with %sport"
                .formatted(configured.getPort(), HTTP));

    return Optional.of(bound);
  }

  private Optional<Binding> notBound(Throwable failure) {
    if (closed == null && !system.getWhenTerminated().toCompletableFuture().isDone()) {
      LOG.error(
          "This node runs without its management port and probes. Check {}hostname and {}port: {}",
          HTTP,
          HTTP,
          String.valueOf(failure.getCause() == null ? failure : failure.getCause()));
    }
    return Optional.empty();
  }
}
