package io.troupe.actors.internal.transport.direct;

import com.typesafe.config.Config;
import io.troupe.actors.internal.common.TroupeDispatcher;
import java.io.IOException;
import java.security.cert.CertificateExpiredException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import scala.jdk.javaapi.OptionConverters;
import troupe.shaded.io.netty.handler.ssl.NotSslRecordException;
import troupe.shaded.io.netty.handler.ssl.SslClosedEngineException;
import troupe.shaded.io.netty.handler.ssl.SslHandler;
import troupe.shaded.io.netty.handler.ssl.SslHandshakeTimeoutException;

/** TLS as Artery has it: the same keys, the same checks. */
final class Tls {
  static final String PROVIDER = "pekko.remote.artery.ssl.ssl-engine-provider";

  private static final int MAX_CAUSES = 10;

  private final SSLEngineProvider engines;

  /** A handshake takes a cold JVM so long that it would hold up the beats on Netty's thread. */
  private final Executor handshakes;

  private Tls(SSLEngineProvider engines, Executor handshakes) {
    this.handshakes = handshakes;
    this.engines = engines;
  }

  /** Returns nothing if Artery encrypts nothing. */
  static Optional<Tls> of(ExtendedActorSystem system) {
    if (!isOn(system.settings().config())) {
      return Optional.empty();
    }
    return Optional.of(
        new Tls(
            system
                .settings()
                .setup()
                .get(SSLEngineProviderSetup.class)
                .map(setup -> setup.sslEngineProvider().apply(system))
                .orElseGet(() -> configured(system)),
            Adapter.toTyped(system).dispatchers().lookup(TroupeDispatcher.IO)));
  }

  static boolean isOn(Config system) {
    return system.getString("pekko.remote.artery.transport").equals("tls-tcp");
  }

  private static SSLEngineProvider configured(ExtendedActorSystem system) {
    String name = system.settings().config().getString(PROVIDER);
    try {
      return Class.forName(name, true, system.dynamicAccess().classLoader())
          .asSubclass(SSLEngineProvider.class)
          .getConstructor(ActorSystem.class)
          .newInstance(system);
    } catch (ReflectiveOperationException wrong) {
      throw new IllegalStateException(PROVIDER + " = " + name + " cannot be instantiated", wrong);
    }
  }

  /** Returns false for a handshake that was only cut short, as by a slow or a stopping node. */
  static boolean isRejection(SSLException failure) {
    Throwable last = lastCauseOf(failure);
    return !(last instanceof SslHandshakeTimeoutException
            || last instanceof SslClosedEngineException)
        && (last instanceof SSLException || !(last instanceof IOException));
  }

  private static Throwable lastCauseOf(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .reduce(failure, (outer, inner) -> inner);
  }

  /** Returns the reason of a failed handshake. The last cause has the date or the name. */
  static String describe(Throwable failure) {
    if (failure instanceof NotSslRecordException) {
      return "the other side does not use TLS";
    }
    Throwable last = lastCauseOf(failure);
    String words = Objects.requireNonNullElse(last.getMessage(), last.toString());
    if (last instanceof CertificateExpiredException) {
      return "its certificate has expired (" + words + ")";
    }
    return words.contains("Received fatal alert") ? "it rejects this node (" + words + ")" : words;
  }

  /** Throws whatever the first connection would. */
  void tryEngine(String host) {
    engines.createServerSSLEngine(host, 0).closeOutbound();
  }

  SSLEngineProvider engines() {
    return engines;
  }

  SslHandler client(String host, int port) {
    return new SslHandler(engines.createClientSSLEngine(host, port), handshakes);
  }

  SslHandler server(String host, int port) {
    return new SslHandler(engines.createServerSSLEngine(host, port), handshakes);
  }

  /** Returns why the node at {@code host}, to which this one has connected, is not trusted. */
  Optional<Throwable> objectionToServer(String host, SSLSession session) {
    return OptionConverters.toJava(engines.verifyClientSession(host, session));
  }

  /** Returns whether a node that has connected may be trusted. */
  boolean trustsClient(String ownHost, SSLSession session) {
    return engines.verifyServerSession(ownHost, session).isEmpty();
  }
}
