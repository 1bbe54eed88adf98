package io.troupe.sharding.internal.cluster.placement;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the health of the store once whenever it has changed and then stayed the same for a while.
 */
final class HealthLog {
  private static final Logger LOG = LoggerFactory.getLogger(HealthLog.class);
  private static final int STEADY_CHECKS = 5;
  private static final String DEGRADED = "node {}: the store is degraded; {}";

  private final NodeId self;
  private List<String> logged = List.of();
  private List<String> seen = List.of();
  private long checks;

  HealthLog(NodeId self) {
    this.self = self;
  }

  void check(Health health) {
    List<String> problems =
        health.findings().stream().map(it -> "[" + it.code() + "] " + it.line()).toList();
    checks = problems.equals(seen) ? checks + 1 : 1;
    seen = problems;
    if (checks < STEADY_CHECKS || problems.equals(logged)) {
      return;
    }
    logged = problems;
    if (problems.isEmpty()) {
      LOG.info("node {}: the store is healthy again", self);
    } else if (health.findings().get(0).severity() != Finding.Severity.CRITICAL) {
      LOG.warn(DEGRADED, self, String.join("; ", problems));
    } else {
      LOG.error(DEGRADED, self, String.join("; ", problems));
    }
  }
}
