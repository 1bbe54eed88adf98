package io.troupe.management.internal.node;

import io.troupe.management.internal.security.Endpoints;
import io.troupe.management.internal.server.Exchanges;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.TimeoutAccess;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.management.PekkoManagementSettings;
import org.apache.pekko.management.javadsl.ManagementRouteProvider;
import org.apache.pekko.management.javadsl.ManagementRouteProviderSettings;
import org.apache.pekko.management.javadsl.PekkoManagement;
import scala.Product;
import scala.concurrent.duration.Duration;

/** Gives Troupe's routes to Pekko Management, which loads this class by name. */
public final class RouteProvider implements ManagementRouteProvider {
  private final ActorSystem<?> system;

  public RouteProvider(ExtendedActorSystem system) {
    this.system = Adapter.toTyped(system);
  }

  /** Pekko Management calls this before it binds its port, so Troupe's server can make way. */
  @Override
  public Route routes(ManagementRouteProviderSettings settings) {
    ManagementNode node = ManagementNode.get(system);
    Exchanges exchanges = new Exchanges(system, node.limits());
    InetSocketAddress address = configuredAddress();
    node.port().onRoutesTaken(address, settings.httpsConnectionContext().isPresent());
    InetAddress bound = address.getAddress();
    return Directives.extractUnmatchedPath(path ->
        node.serves(path)
            ? Directives.extractRequest(request ->
                Directives.completeWithFuture(answer(node, exchanges, bound, request, path)))
            : Directives.reject());
  }

  private static CompletionStage<HttpResponse> answer(
      ManagementNode node,
      Exchanges exchanges,
      InetAddress bound,
      HttpRequest request,
      String path) {
    // Pekko HTTP's own time limit answers 503, which would say that nothing was changed.
    request
        .getHeader(TimeoutAccess.class)
        .ifPresent(header -> header.timeoutAccess().updateTimeout(Duration.Inf()));
    Endpoints endpoints =
        request.getAttribute(Endpoints.KEY).orElseGet(() -> new Endpoints(bound, peerOf(request)));
    return exchanges.answer(request, whole -> node.answer(whole, path, endpoints));
  }

  /** A name that does not resolve counts as every address. */
  private InetSocketAddress configuredAddress() {
    PekkoManagementSettings settings = PekkoManagement.get(system).settings();
    int port = settings.getHttpEffectiveBindPort();
    InetSocketAddress address =
        new InetSocketAddress(settings.getHttpEffectiveBindHostname(), port);
    return address.isUnresolved() ? new InetSocketAddress(port) : address;
  }

  /** The server of Pekko Management 2 sets an attribute, and that of version 1 a header. */
  private static Optional<InetAddress> peerOf(HttpRequest request) {
    return request
        .getAttribute(AttributeKeys.remoteAddress)
        .or(() -> request.getHeader("Remote-Address").flatMap(RouteProvider::addressIn))
        .flatMap(RemoteAddress::getAddress);
  }

  /** Pekko HTTP 2 lacks the header's class. A client's header of that name holds only text. */
  private static Optional<RemoteAddress> addressIn(HttpHeader header) {
    return header instanceof Product fields
            && fields.productElement(0) instanceof RemoteAddress address
        ? Optional.of(address)
        : Optional.empty();
  }
}
