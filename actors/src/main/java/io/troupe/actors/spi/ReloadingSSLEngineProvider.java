package io.troupe.actors.spi;

import io.troupe.actors.internal.transport.direct.ReloadedEngines;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import scala.Option;

/**
 * TLS between nodes whose certificates are renewed while they run. Name this class in {@code
 * pekko.remote.artery.ssl.ssl-engine-provider}. It has the settings of Pekko's {@code
 * config-ssl-engine}, and each new connection uses the key store and the trust store as they are
 * then. Stores with which the node cannot connect to itself leave the old ones in use. Thread-safe.
 */
public final class ReloadingSSLEngineProvider implements SSLEngineProvider {
  private final ReloadedEngines engines;

  /** Called by Pekko. */
  public ReloadingSSLEngineProvider(ActorSystem system) {
    this.engines = ReloadedEngines.of(system);
  }

  @Override
  public SSLEngine createServerSSLEngine(String hostname, int port) {
    return engines.current().createServerSSLEngine(hostname, port);
  }

  @Override
  public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
    return engines.current().verifyServerSession(hostname, session);
  }

  @Override
  public SSLEngine createClientSSLEngine(String hostname, int port) {
    return engines.current().createClientSSLEngine(hostname, port);
  }

  @Override
  public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
    return engines.current().verifyClientSession(hostname, session);
  }
}
