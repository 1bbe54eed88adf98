package io.troupe.management.internal.server;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.RealTime;
import io.troupe.management.internal.security.Endpoints;
import io.troupe.management.internal.security.Tls;
import io.troupe.management.internal.server.Connections.Connection;
import io.troupe.management.spi.HttpLimits;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.event.NoLogging;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.TLSClosing;
import org.apache.pekko.stream.TLSProtocol.SessionBytes;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.TLSPlacebo;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.stream.scaladsl.TLS$;
import org.apache.pekko.util.ByteString;

/**
 * Pekko HTTP's server layer on connections that this class accepts and closes itself; see {@link
 * Connections}. It runs on its own dispatcher, so that clients cannot take the application's.
 */
public final class BoundedServer {
  public static final String DISPATCHER = "troupe.management.dispatcher";

  private static final int BACKLOG = 1024;
  private static final Duration STOP_POLL = Duration.ofMillis(20);

  /** Replaces the application's settings, which are meant for its own server. */
  @SuppressWarnings("InlineFormatString") // too long to stand in the call
  private static final String SETTINGS =
      """
      pekko.http.server {
        server-header = ""
        default-host-header = localhost
        request-timeout = 0s
        linger-timeout = 5s
        pipelining-limit = 1
        transparent-head-requests = on
        log-unencrypted-network-bytes = off
        parsing {
          error-handler = "%s"
          max-uri-length = 16k
          uri-parsing-mode = relaxed
          max-content-length = infinite
          max-chunk-size = %s
          modeled-header-parsing = off
          ssl-session-attribute = on
        }
      }
      """;

  private final ActorSystem<?> system;
  private final Exchanges exchanges;
  private final Connections connections;
  private final Handler handler;
  private final BidiFlow<HttpResponse, SslTlsOutbound, SslTlsInbound, HttpRequest, NotUsed> http;
  private final BidiFlow<SslTlsOutbound, ByteString, ByteString, SslTlsInbound, NotUsed> tls;
  private final SharedKillSwitch allConnections = KillSwitches.shared("troupe-http");

  /** Answers a request whose body is in memory. */
  public interface Handler
      extends BiFunction<HttpRequest, Endpoints, CompletionStage<HttpResponse>> {}

  private BoundedServer(
      ActorSystem<?> system, HttpLimits limits, Optional<Tls> secure, Handler handler) {
    this.system = system;
    this.exchanges = new Exchanges(system, limits);
    this.connections =
        new Connections(limits.maxConnections(), limits.idleTimeout(), System::nanoTime);
    this.handler = handler;
    ServerSettings settings =
        ServerSettings.create(
            ConfigFactory.parseString(
                    SETTINGS.formatted(ParsingErrors.class.getName(), limits.maxBodyBytes()))
                .withFallback(system.settings().config()));
    // The layer logs only what clients do wrong, and they must not be able to fill the log.
    this.http = Http.get(system).serverLayer(settings, Optional.empty(), NoLogging.getInstance());
    this.tls =
        secure
            .map(it -> new BidiFlow<>(TLS$.MODULE$.apply(it::newEngine, TLSClosing.eagerClose())))
            .orElseGet(BoundedServer::plainText);
  }

  private static BidiFlow<SslTlsOutbound, ByteString, ByteString, SslTlsInbound, NotUsed>
      plainText() {
    Flow<SessionBytes, SslTlsInbound, NotUsed> widened = Flow.fromFunction(bytes -> bytes);
    return BidiFlow.fromFlows(Flow.<SslTlsOutbound>create(), widened)
        .atop(TLSPlacebo.getInstance());
  }

  /** Binds a port. The result fails if that cannot be done. */
  public static CompletionStage<Binding> bind(
      ActorSystem<?> system,
      InetSocketAddress address,
      HttpLimits limits,
      Optional<Tls> tls,
      Handler handler) {
    BoundedServer server = new BoundedServer(system, limits, tls, handler);
    InetAddress bound = address.getAddress();
    // A connection that is only half closed lets a client read its 413 while it still sends.
    return Tcp.get(system)
        .bind(bound.getHostAddress(), address.getPort(), BACKLOG, List.of(), true, Optional.empty())
        .to(Sink.foreach(incoming -> server.serve(incoming, bound)))
        .addAttributes(attributes())
        .run(system)
        .thenApplyAsync(
            tcp -> server.new Binding(tcp, limits.idleTimeout().dividedBy(4)),
            system.dispatchers().lookup(DispatcherSelector.fromConfig(DISPATCHER)));
  }

  private static Attributes attributes() {
    return ActorAttributes.dispatcher(DISPATCHER);
  }

  private void serve(Tcp.IncomingConnection incoming, InetAddress bound) {
    InetAddress peer = incoming.remoteAddress().getAddress();
    Endpoints endpoints = new Endpoints(bound, Optional.of(peer));
    SharedKillSwitch own = KillSwitches.shared("troupe-http-connection");
    Connection connection = connections.add(peer, () -> own.abort(new Aborted()));
    Flow<ByteString, ByteString, CompletionStage<Done>> sending =
        watched(own)
            .map(bytes -> {
              connection.sent();
              return bytes;
            });
    Flow<ByteString, ByteString, CompletionStage<Done>> receiving =
        watched(own)
            .map(bytes -> {
              connection.received(bytes.size());
              return bytes;
            });
    Flow<ByteString, ByteString, CompletionStage<?>> socket =
        sending.via(incoming.flow()).viaMat(receiving, BoundedServer::afterBoth);
    Flow<HttpRequest, HttpResponse, NotUsed> answers =
        Flow.<HttpRequest>create().mapAsync(1, request -> answer(request, endpoints, connection));
    socket
        .join(answers.join(http.atop(tls)))
        .addAttributes(attributes())
        .run(system)
        .thenRun(connection::closed);
  }

  private Flow<ByteString, ByteString, CompletionStage<Done>> watched(SharedKillSwitch own) {
    return Flow.<ByteString>create()
        .via(allConnections.flow())
        .via(own.flow())
        .watchTermination(Keep.right());
  }

  private static CompletionStage<?> afterBoth(
      CompletionStage<Done> one, CompletionStage<Done> other) {
    return CompletableFuture.allOf(one.toCompletableFuture(), other.toCompletableFuture())
        .exceptionally(broken -> null);
  }

  private CompletionStage<HttpResponse> answer(
      HttpRequest request, Endpoints endpoints, Connection connection) {
    connection.headRead();
    return exchanges
        .answer(
            request,
            whole -> {
              connection.bodyRead();
              return handler.apply(whole.addAttribute(Endpoints.KEY, endpoints), endpoints);
            })
        .whenComplete((response, never) -> connection.answered());
  }

  /** A port that is bound. */
  public final class Binding {
    private final Tcp.ServerBinding tcp;
    private final Cancellable sweep;

    private Binding(Tcp.ServerBinding tcp, Duration sweepInterval) {
      this.tcp = tcp;
      this.sweep =
          RealTime.schedulerOf(system)
              .scheduleWithFixedDelay(
                  sweepInterval,
                  sweepInterval,
                  connections::closeIdle,
                  system.dispatchers().lookup(DispatcherSelector.fromConfig(DISPATCHER)));
    }

    public InetSocketAddress address() {
      return tcp.localAddress();
    }

    public int connectionCount() {
      return connections.count();
    }

    /** Frees the port, and closes all connections once no handler runs, or after {@code grace}. */
    public CompletionStage<Done> close(Duration grace) {
      long deadline = System.nanoTime() + grace.toNanos();
      sweep.cancel();
      return tcp.unbind().thenComposeAsync(unbound -> closeConnections(deadline), Runnable::run);
    }

    /** Waits once more after the last handler, whose response is then written. */
    private CompletionStage<Done> closeConnections(long deadline) {
      boolean isLast = !connections.isAnyBusy() || System.nanoTime() - deadline >= 0;
      return Timeouts.within(system, STOP_POLL, new CompletableFuture<Done>())
          .exceptionally(timeIsUp -> Done.getInstance())
          .thenCompose(done -> {
            if (!isLast) {
              return closeConnections(deadline);
            }
            allConnections.shutdown();
            return CompletableFuture.completedStage(done);
          });
    }
  }

  /** Has the connection reset, which frees its socket even if the peer reads nothing. */
  private static final class Aborted extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private Aborted() {
      super("the connection was idle, or sent too many headers", null, false, false);
    }
  }
}
