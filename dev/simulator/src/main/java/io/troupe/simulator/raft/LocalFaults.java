package io.troupe.simulator.raft;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftInput;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Does to replicas what their own nodes do in production: reports requests that the leader did not
 * serve, stops them while the process goes on, loses their states, and has them wait to catch up.
 */
final class LocalFaults {
  private static final int STEPS_BETWEEN_REPORTS = 20;
  private static final int STEPS_BETWEEN_WATCHES = 500;
  private static final int STEPS_BETWEEN_PERMITS = 10;
  private static final int STEPS_BETWEEN_STOPS = 80;

  private final List<RaftNode> nodes;
  private final RandomGenerator random;
  private final boolean mayLoseStates;
  private final RandomGenerator sizes;
  private final RandomGenerator watches;
  private final boolean hasLargeStates;

  LocalFaults(RaftScenario scenario, List<RaftNode> nodes) {
    this.nodes = nodes;
    this.watches = scenario.seed().stream("watched followers");
    this.sizes = scenario.seed().stream("large states");
    this.hasLargeStates = sizes.nextInt(3) == 0;
    this.random = scenario.seed().stream("local faults");
    // With one state lost at a time, and no disk, another replica has all that is committed.
    this.mayLoseStates = nodes.size() > 1 && scenario.plan().disksThatForget() == 0;
  }

  /** Lets faults happen, or not. Called as often as clients act. */
  void strike() {
    if (hasLargeStates) {
      actAsLargeState(nodes.get(sizes.nextInt(nodes.size())));
    }
    if (random.nextInt(STEPS_BETWEEN_REPORTS) == 0) {
      any().deliver(new RaftInput.RequestUnanswered());
    }
    if (random.nextInt(STEPS_BETWEEN_REPORTS) == 0) {
      Optional<NodeId> hint = random.nextBoolean() ? Optional.of(any().id()) : Optional.empty();
      any().deliver(new RaftInput.RequestRefused(any().id(), hint));
    }
    if (watches.nextInt(STEPS_BETWEEN_WATCHES) == 0) {
      NodeId watched = nodes.get(watches.nextInt(nodes.size())).id();
      nodes.forEach(node -> node.deliver(new RaftInput.FollowerWatched(watched)));
    }
    if (random.nextInt(STEPS_BETWEEN_PERMITS) == 0) {
      any().allowCatchUp(random.nextBoolean());
    }
    if (random.nextInt(STEPS_BETWEEN_STOPS) == 0) {
      RaftNode node = any();
      if (mayLoseStates && nodes.stream().noneMatch(RaftNode::isWithoutState)) {
        node.loseStateAtNextStart();
      }
      node.stopReplica();
    }
  }

  /** Changes the limits of the log, archives its old frames, and fills or empties the machine. */
  private void actAsLargeState(RaftNode node) {
    if (sizes.nextInt(4) == 0) {
      boolean isShort = sizes.nextInt(10) == 0;
      node.deliver(
          new RaftInput.LimitLog(isShort ? 0 : sizes.nextInt(40_000), isShort ? 0 : 50_000));
    }
    boolean isFull = sizes.nextInt(10) == 0;
    node.ifRunning(replica -> {
      replica.archiveOldFrames();
      replica.setMachineFull(isFull);
    });
  }

  /** Lets all replicas catch up. */
  void end() {
    nodes.forEach(node -> node.ifRunning(replica -> replica.setMachineFull(false)));
    nodes.forEach(node -> node.allowCatchUp(true));
  }

  private RaftNode any() {
    return nodes.get(random.nextInt(nodes.size()));
  }
}
