package io.troupe.actors.internal.transport.direct;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.settings.Section;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.apache.pekko.actor.Address;

/**
 * The section {@code troupe.gateway.direct}, and what Artery's settings say about it.
 *
 * @param port that others connect to; 0 if it is the one that is bound
 * @param bound where to listen; port 0 takes a free one
 * @param client the address that connections to others come from; the operating system's choice if
 *     empty
 * @param maxFrameBytes the bytes of one message
 * @param threads that share the connections
 */
public record DirectSettings(
    int port,
    InetSocketAddress bound,
    Optional<InetSocketAddress> client,
    int maxFrameBytes,
    int threads) {
  private static final String SECTION = "troupe.gateway.direct";
  private static final String ARTERY = "pekko.remote.artery.";
  private static final int CORES_PER_THREAD = 8;
  private static final int MAX_THREADS = 16;

  /**
   * Returns the settings, or empty if everything shall go through Artery.
   *
   * @param self the address at which others reach this node's Artery, if there is a network
   */
  public static Optional<DirectSettings> read(Config system, Address self) {
    Section direct = Section.of(system, SECTION, TroupeConfigurationException::new);
    int port = direct.number("port", 0, 65_535);
    int boundPort =
        direct.text("bind-port").isEmpty() ? port : direct.number("bind-port", 0, 65_535);
    if (!direct.flag("enabled") || !self.hasGlobalScope()) {
      return Optional.empty();
    }
    String client = system.getString(ARTERY + "advanced.tcp.outbound-client-hostname");
    return Optional.of(
        new DirectSettings(
            port,
            new InetSocketAddress(boundHost(system, self), boundPort),
            client.isEmpty() ? Optional.empty() : Optional.of(new InetSocketAddress(client, 0)),
            Math.toIntExact(system.getBytes(ARTERY + "advanced.maximum-frame-size")),
            threadsFor(Runtime.getRuntime().availableProcessors())));
  }

  /** The connections of a busy node take about a sixteenth of its CPU, and more with TLS. */
  static int threadsFor(int cores) {
    return Math.min(MAX_THREADS, (cores + CORES_PER_THREAD - 1) / CORES_PER_THREAD);
  }

  /** Returns the host that Artery listens on. */
  private static String boundHost(Config system, Address self) {
    String key = ARTERY + "bind.hostname";
    String configured = system.getString(key);
    try {
      return switch (configured) {
        case "" -> self.getHost().get();
        case "<getHostAddress>" -> InetAddress.getLocalHost().getHostAddress();
        case "<getHostName>" -> InetAddress.getLocalHost().getHostName();
        default -> configured;
      };
    } catch (UnknownHostException unknown) {
      throw new TroupeConfigurationException(
          key + " = " + configured + ": this machine's name has no address. Set an address instead",
          unknown);
    }
  }
}
