package io.troupe.simulator.actors;

import io.troupe.actors.GroupStatus;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.replica.LocalReplica;
import io.troupe.sharding.internal.node.StoreNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows what the disks of a {@link RepairSimulation} really have of each shard, and checks each
 * state that a node gives up (I37).
 */
final class ShardCopies {
  private static final long LOOK_NANOS = Duration.ofMillis(250).toNanos();

  /** No node can know what has happened to another one since its last answer. */
  private static final long EVIDENCE_NANOS = Duration.ofSeconds(4).toNanos();

  /** The state and the log of one shard on one node. */
  private static final class Copy {
    private final ActorNode<NodeId> node;
    private final int shard;

    /** The last one that the replica gave; null if the disk has no log of the shard. */
    private @Nullable GroupStatus status;

    /** Its reach when its node last had reason to call it whole, and the time of that. */
    private long wholeIndex = -1;

    private long wholeNanos;
    private boolean wasWiped;

    private Copy(ActorNode<NodeId> node, int shard) {
      this.node = node;
      this.shard = shard;
    }

    private long logStart() {
      return status == null ? 0 : status.snapshotIndex();
    }

    /** Returns how far the state and its log go; -1 if the state is behind the log's start. */
    private long reach() {
      long applied = node.stateDisk().appliedIndex(shard);
      return status == null || applied < logStart() ? -1 : Math.max(applied, status.lastIndex());
    }

    private SimulatedDamage damage() {
      return node.stateDisk().damage();
    }

    @Override
    public String toString() {
      return "\n%s: applied %d, %s, %s"
          .formatted(
              node.id(),
              node.stateDisk().appliedIndex(shard),
              damage().isAltered(shard) ? "altered" : "sound",
              status);
    }
  }

  private final RepairSimulation world;
  private final List<Copy> copies = new ArrayList<>();

  /** The shards that the faults have left whole on no node. */
  private final Set<Integer> lost = new TreeSet<>();

  private final Set<Integer> misread = new TreeSet<>();

  private boolean isRecovered;

  ShardCopies(RepairSimulation world) {
    this.world = world;
    for (ActorNode<NodeId> node : world.all()) {
      for (int shard = 0; shard < RepairScenario.SHARDS; shard++) {
        copies.add(new Copy(node, shard));
      }
      node.stateDisk().watchLosses(shard -> onLoss(copyAt(node.id(), shard)));
    }
  }

  private Stream<Copy> of(int shard) {
    return copies.stream().filter(copy -> copy.shard == shard);
  }

  private Copy copyAt(NodeId node, int shard) {
    return of(shard).filter(copy -> copy.node.id().equals(node)).findFirst().orElseThrow();
  }

  /** Looks at all replicas now, and then again and again. */
  void keepLooking() {
    copies.stream().filter(copy -> copy.node.life() != null).forEach(this::ask);
    world.after(LOOK_NANOS, this::keepLooking);
  }

  private void ask(Copy copy) {
    NodeProcess process = NodeProcess.of(copy.node);
    List<LocalReplica<?, ?, ?>> replicas = StoreNode.get(process.system()).shards().replicas();
    if (replicas.isEmpty()) {
      return;
    } else if (replicas.get(copy.shard).isAbsent()) {
      copy.status = null;
      return;
    }
    replicas
        .get(copy.shard)
        .group()
        .status()
        .thenAccept(status -> {
          if (!process.isOver()) {
            onStatus(copy, status);
          }
        });
  }

  private void onStatus(Copy copy, GroupStatus status) {
    copy.status = status.lastIndex() == 0 ? null : status;
    if (copy.reach() >= 0 && !copy.damage().wasReported(copy.shard)) {
      copy.wholeIndex = copy.reach();
      copy.wholeNanos = world.time().nowNanos();
    }
  }

  /** The disk of a node is lost. */
  void wiped(NodeId node) {
    for (int shard = 0; shard < RepairScenario.SHARDS; shard++) {
      Copy copy = copyAt(node, shard);
      copy.wasWiped |= copy.status != null || world.isPlacedOn(node, shard);
      copy.status = null;
    }
  }

  /** The disk of a node has read errors in the files of a shard. */
  void misread(NodeId node, int shard) {
    copyAt(node, shard).damage().misread(shard);
    misread.add(shard);
  }

  /** Returns whether a shard has had read errors, of which no node can know that they pass. */
  boolean wasMisread(int shard) {
    return misread.contains(shard);
  }

  /** Takes note of each shard that no voter has whole, from where the logs begin. */
  void noteLostShards() {
    for (int shard = 0; shard < RepairScenario.SHARDS; shard++) {
      long logStart = of(shard).mapToLong(Copy::logStart).max().orElseThrow();
      List<NodeId> voters = voters(shard);
      List<Copy> sound =
          of(shard)
              .filter(copy -> voters.contains(copy.node.id()))
              .filter(copy -> copy.reach() >= 0 && !copy.damage().isAltered(copy.shard))
              .toList();
      world.countIf(
          sound.stream().anyMatch(copy -> copy.reach() < logStart),
          RepairCase.STALE_BEYOND_THE_LOGS);
      if (sound.stream().noneMatch(copy -> copy.reach() >= logStart) && lost.add(shard)) {
        world.trace().record("-", "whole nowhere", shard + describe(shard));
        world.count(RepairCase.SHARD_WHOLE_NOWHERE);
      }
    }
  }

  private List<NodeId> voters(int shard) {
    return of(shard)
        .flatMap(copy -> Stream.ofNullable(copy.status))
        .max(Comparator.comparingLong(GroupStatus::term).thenComparingLong(GroupStatus::lastIndex))
        .map(GroupStatus::voters)
        .orElse(List.of());
  }

  /** Returns the shards that the faults have left whole on no node. */
  Set<Integer> lost() {
    return lost;
  }

  /** Returns whether two disks with a shard were lost, which may have been a majority. */
  boolean mayNeedRecovery(int shard) {
    return of(shard).filter(copy -> copy.wasWiped).count() > 1;
  }

  /** Returns the nodes that have a log of a shard. */
  List<ActorNode<NodeId>> holders(int shard) {
    return of(shard).filter(copy -> copy.status != null).map(copy -> copy.node).toList();
  }

  /** From now on, a state may be given up for an older one. */
  void onRecovery() {
    isRecovered = true;
  }

  /** I37. It waits for one more look, since the other node may have caught up just now. */
  private void onLoss(Copy copy) {
    long applied = copy.node.stateDisk().appliedIndex(copy.shard);
    boolean isAltered = copy.damage().isAltered(copy.shard);
    boolean hinders = isAltered && copy.damage().hasHinderedOtherThan(copy.shard);
    boolean isInLog = copy.status != null && copy.logStart() == 0;
    if (applied == 0 || isInLog || (isAltered && copy.status == null)) {
      return;
    }
    long needed = isRecovered ? 0 : copy.logStart();
    long sinceNanos = world.time().nowNanos() - EVIDENCE_NANOS;
    String before = describe(copy.shard);
    world.trace().record(copy.node.id().value(), "gives up", copy.shard);
    Runnable check =
        () -> {
          if (of(copy.shard)
              .anyMatch(
                  it -> it != copy && it.wholeIndex >= needed && it.wholeNanos >= sinceNanos)) {
            world.count(
                isAltered ? RepairCase.DAMAGED_STATE_LEFT_OUT : RepairCase.WHOLE_STATE_GIVEN_UP);
          } else if (hinders) {
            world.count(RepairCase.LAST_COPY_LEFT_OUT_FOR_OTHER_SHARDS);
          } else {
            world.fail(
                "I37",
                "%s gave up the last copy of shard %d:%s"
                    .formatted(copy.node.id(), copy.shard, before));
          }
        };
    world.after(2 * LOOK_NANOS, check);
  }

  /** Returns a line for each node's copy of a shard. */
  String describe(int shard) {
    return of(shard).map(Copy::toString).collect(Collectors.joining());
  }
}
