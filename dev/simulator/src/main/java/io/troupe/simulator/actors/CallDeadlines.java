package io.troupe.simulator.actors;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.internal.proto.rows.CallPause;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.simulator.actors.evidence.Change;
import io.troupe.simulator.actors.evidence.Clocks;
import io.troupe.simulator.actors.evidence.Commit;
import io.troupe.simulator.actors.evidence.Findings;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** G9: an attempt of a call gets its whole timeout, and a retry the pause of its policy. */
final class CallDeadlines {
  /** Begins the stored failure of an attempt that has timed out. */
  private static final String TIMED_OUT = "the attempt has not ended within";

  /** The attempts of a call under one leader. Another leader may not know of their failures. */
  private static final class Attempts {
    private final NodeProcess process;
    private final HostTerm host;
    private int policyPauses;
    private long notBeforeMillis;

    private Attempts(NodeProcess process, HostTerm host) {
      this.process = process;
      this.host = host;
    }
  }

  private final StoreSimulation world;
  private final Findings findings;

  /** By the numbers that the workload gives calls. */
  private final Map<Long, Attempts> attempts = new HashMap<>();

  private final Set<Long> retriedByOperator = new HashSet<>();

  /** When each call without a failure was stored, by the number of its row. */
  private final Map<Long, Clocks.Moment> untried = new HashMap<>();

  CallDeadlines(StoreSimulation world) {
    this.world = world;
    this.findings = world.evidence().findings();
  }

  void begins(CallRecord call, NodeProcess process, HostTerm host) {
    Attempts earlier = attempts.get(call.number);
    if (earlier == null || !earlier.process.equals(process) || !earlier.host.equals(host)) {
      attempts.put(call.number, new Attempts(process, host));
    } else if (!retriedByOperator.contains(call.number) && !world.wasTimeOfDaySet()) {
      long earlyMillis = earlier.notBeforeMillis - world.timeOfDayMillis(process.node());
      findings.require(
          earlyMillis <= 0,
          "G9",
          "%s is tried again %d ms before its pause ends",
          call,
          earlyMillis);
    }
  }

  /**
   * The provider fails an attempt.
   *
   * @param named the pause that it names; zero for none
   */
  void failed(CallRecord call, NodeProcess process, Duration named) {
    Attempts known = attempts.get(call.number);
    // On a paused node, the timeout may overtake the answer.
    if (known != null && known.process.equals(process) && world.node(process.node()).isRunning()) {
      CallPolicy policy = call.kind.policy();
      long doubled = policy.firstPause().toMillis() << Math.min(known.policyPauses, 20);
      long spread = Math.min(doubled, policy.longestPause().toMillis()) * 4 / 5;
      known.notBeforeMillis =
          world.timeOfDayMillis(process.node()) + Math.max(spread, named.toMillis());
      known.policyPauses += named.isZero() ? 1 : 0;
    }
  }

  void retried(CallRecord call) {
    retriedByOperator.add(call.number);
  }

  void committed(Commit commit) {
    for (Change change : commit.changesOf('W')) {
      change.after(Delivery.parser()).filter(Delivery::hasCall).ifPresent(this::stored);
    }
  }

  private void stored(Delivery row) {
    if (row.getFailures() == 0) {
      untried.putIfAbsent(row.getId().getNumber(), world.evidence().clocks().now());
      return;
    }
    CallPolicy policy = CallKind.valueOf(row.getCall().getKind()).policy();
    Clocks.Moment stored = untried.remove(row.getId().getNumber());
    if (stored != null && row.getLastFailure().startsWith(TIMED_OUT)) {
      findings.require(
          stored.age().compareTo(policy.timeout()) >= 0,
          "G9",
          "a call of %s has timed out %s after it was stored, with a timeout of %s",
          row.getId().getPersistenceId(),
          stored.age(),
          policy.timeout());
    }
    CallPause pause = row.getCall().getPause();
    if (pause.getNamedPauses() + pause.getWithoutAttempt() == 0
        && pause.getSince() > 0
        && !world.wasTimeOfDaySet()) {
      long millis = row.getNextAttempt() - pause.getSince();
      findings.require(
          millis <= policy.longestPause().toMillis(),
          "G9",
          "a call of %s pauses for %d ms, and its policy for %s at most",
          row.getId().getPersistenceId(),
          millis,
          policy.longestPause());
    }
  }
}
