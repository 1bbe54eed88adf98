package io.troupe.actors.spi;

import com.typesafe.config.Config;
import java.util.Optional;
import java.util.regex.Pattern;

/** Judges the ports between the nodes, for the notice at start and for the doctor. Pure. */
public final class NodePorts {

  private static final String ARTERY = "pekko.remote.artery.";
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[?::1]?");

  private NodePorts() {}

  /**
   * Returns whether other machines can reach the ports.
   *
   * @param host Artery's; empty without remoting
   */
  public static boolean areOnNetwork(Config config, Optional<String> host) {
    return host.map(it -> boundHost(config, it))
        .filter(LOOPBACK.asMatchPredicate().negate())
        .isPresent();
  }

  private static String boundHost(Config config, String canonical) {
    String bound = config.getString(ARTERY + "bind.hostname");
    return bound.isEmpty() ? canonical : bound;
  }

  /** Returns the setting without which whoever reaches the ports can act as a node. */
  public static Optional<String> missingProtection(Config config) {
    String mutual = ARTERY + "ssl.config-ssl-engine.require-mutual-authentication";
    if (!config.getString(ARTERY + "transport").equalsIgnoreCase("tls-tcp")) {
      return Optional.of(ARTERY + "transport = tls-tcp");
    }
    return config.getBoolean(mutual) ? Optional.empty() : Optional.of(mutual + " = on");
  }
}
