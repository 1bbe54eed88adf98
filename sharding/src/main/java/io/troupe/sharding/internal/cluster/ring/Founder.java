package io.troupe.sharding.internal.cluster.ring;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.common.FindingCode;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.Proposal;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Finding;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes to found the cluster with this node's settings, and logs why it is not founded yet, or
 * was founded with other settings. Belongs to the coordinator.
 */
final class Founder {
  private static final Logger LOG = LoggerFactory.getLogger(Founder.class);

  /** The number of attempts after which the log says what is missing. */
  private static final int QUIET_ATTEMPTS = 10;

  /**
   * The number of attempts, about one a second, for which a founder waits to join a Pekko Cluster.
   * Nodes of an existing store that it does not list greet it in that time.
   */
  static final int ATTEMPTS_BEFORE_JOIN = 6;

  private final ActorSystem<?> system;
  private final NodeId self;
  private final Instant mayFoundUntil;

  /** The cluster that this node's configuration describes. */
  private final Founding wanted;

  private int attempts;
  private long ticksAlone;
  private boolean hasCompared;
  private String reported = "";

  Founder(ActorSystem<?> system, NodeId self, RingSettings settings) {
    this.system = system;
    this.self = self;
    this.mayFoundUntil = settings.mayFoundUntil();
    this.wanted = RingRecords.founding(settings.members(), settings.keys(), settings.replicas());
  }

  /** Returns why this node must not found the cluster now, or empty if it may. */
  CompletionStage<Optional<String>> objection() {
    Instant now = Instant.ofEpochMilli(ReplicaHost.get(system).surroundings().currentTimeMillis());
    if (now.isBefore(mayFoundUntil)) {
      // A sole founder is its own majority, so no other founder remembers the store for it.
      boolean needsAllSeeds = wanted.getMembersCount() == 1 && mayFoundUntil.equals(Instant.MAX);
      return OtherStores.objection(
          system, RingRecords.nodes(wanted), needsAllSeeds, attempts >= ATTEMPTS_BEFORE_JOIN);
    }
    boolean isOff = mayFoundUntil.equals(Instant.MIN);
    return CompletableFuture.completedStage(
        Optional.of(
            "this node has found no store, and troupe.sharding.%s. Check troupe.data-dir and the seed nodes. %s only to begin with an empty store, or to restore a backup"
                .formatted(
                    isOff
                        ? "may-found is off"
                        : "may-found-until = " + mayFoundUntil + " has passed",
                    isOff ? "Switch it on" : "Set a later time")));
  }

  /**
   * Returns the proposal to write to the ring group, unless there is an objection.
   *
   * @param objection the result of {@link #objection}
   */
  Optional<RingCommand> propose(Optional<String> objection, RingState state) {
    attempts++;
    if (attempts >= QUIET_ATTEMPTS && !state.hasFounding()) {
      report(objection.orElseGet(() -> whatIsMissing(state)));
    }
    Proposal proposal = Proposal.newBuilder().setNode(self.value()).setFounding(wanted).build();
    return objection.isEmpty()
        ? Optional.of(RingCommand.newBuilder().setPropose(proposal).build())
        : Optional.empty();
  }

  /** Returns a problem if the store has outgrown this node, which could found it again alone. */
  static List<Finding> problems(NodeId self, RingSettings settings, RingState state, Instant now) {
    return settings.nodes().equals(List.of(self))
            && now.isBefore(settings.mayFoundUntil())
            && RingRecords.nodes(state.getMembersList()).stream().anyMatch(it -> !it.equals(self))
        ? List.of(
            FindingCode.FOUNDER_MAY_FOUND.of(
                "the store has outgrown its only founder %s, which may found a second store if it loses its disk"
                    .formatted(self),
                "restart that node with troupe.sharding.may-found = off"))
        : List.of();
  }

  /** Called instead of {@link #propose} on a node that is no founder, and knows no store yet. */
  void waitForOthers() {
    if (++attempts == QUIET_ATTEMPTS) {
      LOG.warn(
          "Node {} has found no store yet, and is none of the founding nodes {}. Start these. If it"
              + " is meant to be one of them, correct troupe.node-id or {}",
          self,
          RingRecords.nodes(wanted),
          RingSettings.KEY);
    }
  }

  /** Called each second once the store is founded. A developer's node may have only its log. */
  void warnIfLeftAlone(RingState state, boolean hasLeader) {
    Optional<Finding> problem =
        LoneFounder.problem(self, state, hasLeader, ReplicaHost.get(system)::isReachable);
    ticksAlone = problem.isPresent() ? ticksAlone + 1 : 0;
    if (ticksAlone == QUIET_ATTEMPTS) {
      LOG.warn("This node cannot serve: {}", problem.orElseThrow().line());
    }
  }

  /** Called once, when this node learns that the cluster is founded. */
  void founded() {
    OtherStores.mark(system);
  }

  /**
   * Logs, at the first call, how the configuration differs from the store.
   *
   * @param state confirmed by the ring group: an older state may lack a change of the replicas
   */
  void compareWith(RingState state) {
    if (hasCompared) {
      return;
    }
    hasCompared = true;
    Founding here = RingRecords.lasting(wanted);
    Founding stored = RingRecords.lasting(state.getFounding());
    if (state.getReplicas() != 0) {
      stored = stored.toBuilder().setReplicas(here.getReplicas()).build();
      if (here.getReplicas() != state.getReplicas()) {
        LOG.info(
            "The store keeps {} replicas of each shard. troupe.sharding.replicas = {} counts only"
                + " for a new store, such as one that a backup is restored into",
            state.getReplicas(),
            here.getReplicas());
      }
    }
    if (RingRecords.nodes(stored).contains(self) && !stored.equals(here)) {
      LOG.error(
          "The configuration of this node differs from what the cluster was founded with: {}. The"
              + " cluster keeps its stored settings; correct the configuration{}",
          FoundingDifference.between(here, stored),
          here.getReplicas() == stored.getReplicas()
              ? ""
              : ", or change the store with `troupe replicas`");
    }
  }

  /** Logs why the cluster is not founded, unless that was the last reason, too. */
  private void report(String reason) {
    if (!reason.equals(reported)) {
      reported = reason;
      LOG.warn("The cluster is not founded yet: {}", reason);
    }
  }

  private String whatIsMissing(RingState state) {
    String others =
        state.getProposalsList().stream()
            .filter(proposal -> !proposal.getNode().equals(self.value()))
            .sorted(Comparator.comparing(Proposal::getNode))
            .map(
                proposal ->
                    proposal.getFounding().equals(wanted)
                        ? proposal.getNode() + " has the same settings"
                        : proposal.getNode()
                            + " wants "
                            + FoundingDifference.between(wanted, proposal.getFounding()))
            .collect(Collectors.joining("; "));
    return "all founding nodes %s must run at the same time once, with equal settings. %s"
        .formatted(
            RingRecords.nodes(wanted),
            others.isEmpty() ? "No other one has been heard of" : others);
  }
}
