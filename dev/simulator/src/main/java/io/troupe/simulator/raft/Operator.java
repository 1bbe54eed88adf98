package io.troupe.simulator.raft;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Changes the members of a group, as people do: has nodes whose disk was lost taken in again, and
 * in some runs moves the group to other nodes all the time. Asks whoever seems to lead.
 */
final class Operator {
  /** The name of its proposals; those of clients have others. */
  static final long ID = 0;

  private static final long BETWEEN_LOOKS_NANOS = Duration.ofMillis(100).toNanos();

  /** With fewer, one lost disk could be a majority. */
  private static final int FEWEST_VOTERS = 3;

  private final World world;
  private final List<RaftNode> nodes;
  private final RandomGenerator random;
  private final Set<RaftNode> renewed = new LinkedHashSet<>();
  private boolean isLooking;

  Operator(World world, List<RaftNode> nodes) {
    this.world = world;
    this.nodes = nodes;
    this.random = world.seed().stream("operator");
  }

  /** Has the group take in {@code lost} with the log that it has now. */
  void renew(RaftNode lost) {
    renewed.add(lost);
    look();
  }

  /** Returns whether a node waits to be taken in. */
  boolean isBusy() {
    return !renewed.isEmpty();
  }

  /**
   * Moves the group to other nodes, once.
   *
   * @param mayRenew whether it may have a node taken in anew instead that has lost nothing
   */
  void moveGroup(boolean mayRenew) {
    leader()
        .filter(leader -> renewed.isEmpty())
        .ifPresent(leader -> {
          if (mayRenew && random.nextInt(4) == 0) {
            NodeId any = nodes.get(random.nextInt(nodes.size())).id();
            ask(leader, List.of(), Optional.of(any));
            return;
          }
          List<NodeId> all = new ArrayList<>(nodes.stream().map(RaftNode::id).toList());
          for (int left = random.nextInt(all.size() - FEWEST_VOTERS + 1); left > 0; left--) {
            all.remove(random.nextInt(all.size()));
          }
          ask(leader, all, Optional.empty());
        });
  }

  private void look() {
    if (!isLooking && !renewed.isEmpty()) {
      isLooking = true;
      world.time().after(BETWEEN_LOOKS_NANOS, this::lookNow);
    }
  }

  private void lookNow() {
    isLooking = false;
    renewed.forEach(RaftNode::emptyDiskIfDamaged);
    leader().ifPresent(leader -> renewed.removeIf(lost -> isMember(leader, lost)));
    leader().ifPresent(this::renewNext);
    look();
  }

  private boolean isMember(RaftNode leader, RaftNode lost) {
    Members members = leader.running().members();
    boolean isNone = !members.all().contains(lost.id());
    if (isNone || (members.stage() == Members.Stage.SETTLED && lost.isNamedBy(members))) {
      world.coverage().count(Sometimes.WIPED_NODE_REPLACED);
      return true;
    }
    return false;
  }

  private void renewNext(RaftNode leader) {
    Members members = leader.running().members();
    renewed.stream()
        .filter(lost -> lost != leader && members.stage() == Members.Stage.SETTLED)
        .findFirst()
        .ifPresent(lost -> ask(leader, List.of(), Optional.of(lost.id())));
  }

  private static void ask(RaftNode leader, List<NodeId> voters, Optional<NodeId> lost) {
    leader.deliver(new RaftInput.ChangeMembers(ID, voters, lost, List.of()));
  }

  private Optional<RaftNode> leader() {
    return nodes.stream()
        .filter(RaftNode::leads)
        .max(Comparator.comparingLong(node -> node.running().term()));
  }
}
