package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.spi.NodeKind;
import io.troupe.actors.spi.NodeModule;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The one warning at start that lists what a node leaves unprotected. */
final class SecurityNotice {
  private SecurityNotice() {}

  /**
   * Returns empty if there is nothing to list.
   *
   * @param fileModes the problem of the data directory, if it has one
   */
  static Optional<String> of(Config config, List<NodeModule> modules, Optional<String> fileModes) {
    boolean isServer = NodeKind.of(config).isServer();
    Set<String> gaps = new LinkedHashSet<>();
    modules.forEach(module -> gaps.addAll(module.unprotected(config, isServer)));
    fileModes.ifPresent(gaps::add);
    return gaps.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "This node is not fully protected; see docs/operate/security.md:\n  - "
                + String.join("\n  - ", gaps));
  }
}
