package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.spi.NodeModule;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The one warning at start that lists what a node leaves unprotected. */
final class SecurityNotice {
  private static final String ARTERY = "pekko.remote.artery.";
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[?::1]?");

  private SecurityNotice() {}

  /**
   * Returns empty if there is nothing to list.
   *
   * @param host Artery's; empty without remoting
   * @param fileModes the problem of the data directory, if it has one
   */
  static Optional<String> of(
      Config config, Optional<String> host, List<NodeModule> modules, Optional<String> fileModes) {
    boolean isOnNetwork =
        host.map(it -> boundHost(config, it))
            .filter(LOOPBACK.asMatchPredicate().negate())
            .isPresent();
    Set<String> gaps = new LinkedHashSet<>();
    if (isOnNetwork) {
      betweenNodes(config).ifPresent(gaps::add);
    }
    modules.forEach(module -> gaps.addAll(module.unprotected(config, isOnNetwork)));
    fileModes.ifPresent(gaps::add);
    return gaps.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "This node is not fully protected; see docs/operate/security.md:\n  - "
                + String.join("\n  - ", gaps));
  }

  private static String boundHost(Config config, String canonical) {
    String bound = config.getString(ARTERY + "bind.hostname");
    return bound.isEmpty() ? canonical : bound;
  }

  private static Optional<String> betweenNodes(Config config) {
    String mutual = ARTERY + "ssl.config-ssl-engine.require-mutual-authentication";
    String gap = "Whoever reaches the ports between the nodes can act as a node. Set ";
    if (!config.getString(ARTERY + "transport").equalsIgnoreCase("tls-tcp")) {
      return Optional.of(gap + ARTERY + "transport = tls-tcp");
    }
    return config.getBoolean(mutual) ? Optional.empty() : Optional.of(gap + mutual + " = on");
  }
}
