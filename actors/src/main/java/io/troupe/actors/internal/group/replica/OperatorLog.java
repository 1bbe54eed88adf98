package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.GroupContext;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator what happens to one of its replicas, and what to do about it. */
final class OperatorLog {
  private static final Logger LOG = LoggerFactory.getLogger(OperatorLog.class);

  /** A group may take so long to begin until the log says whom it waits for, and then again. */
  private static final long BEGIN_NANOS = Duration.ofSeconds(15).toNanos();

  private final GroupId group;
  private final NodeId self;
  private final boolean isAnnounced;
  private long notBegunNanos;

  OperatorLog(GroupContext context) {
    this.group = context.group();
    this.self = context.self();
    this.isAnnounced = context.settings().announceLeaders();
    this.notBegunNanos = context.now();
  }

  /**
   * @param missing the first members whose agreement the group needs, to begin
   */
  void notBegun(List<NodeId> missing, long nowNanos) {
    if (nowNanos - notBegunNanos >= BEGIN_NANOS && !missing.isEmpty()) {
      notBegunNanos = nowNanos;
      warn(
          "group {} is not bootstrapped yet: all of its first members must run at the same time"
              + " once, and {} have not agreed yet",
          group,
          missing);
    }
  }

  void members(Members members) {
    inform(isAnnounced, "node {} group {}: the members are {}", self, group, members);
  }

  /**
   * @param isOfLeader whether the replica leads, or has led until now
   */
  void role(Output.RoleChanged now, boolean isOfLeader) {
    inform(
        isAnnounced && isOfLeader,
        "node {} group {} term {}: {}{}, {}",
        self,
        group,
        now.term(),
        now.role().name().toLowerCase(Locale.ROOT),
        now.leader().map(leader -> " of " + leader).orElse(""),
        now.why());
  }

  void lacksState() {
    warn(
        "node {} group {}: the state on disk is lost; the leader is asked for a snapshot",
        self,
        group);
  }

  void lostLog() {
    LOG.error(
        "group {}: this node has lost the log that it had, with its votes and the entries that it"
            + " acknowledged, so it counts in no majority. Bring back its old data directory. If"
            + " that is lost, run `troupe nodes replace {}` for the groups of shards, and `troupe"
            + " group replace {} --node {}` for a group of your own",
        group,
        self,
        group,
        self);
  }

  void otherGroup(NodeId node) {
    LOG.error(
        "group {}: node {} has another group of this name, which was bootstrapped separately, with"
            + " other voters in the configuration. The two ignore each other. Decide which one is"
            + " right, and give the other nodes new data directories",
        group,
        node);
  }

  void entriesLost(NodeId node) {
    LOG.error(
        "group {}: node {} came back without entries that its disk had acknowledged. It gets them"
            + " again; but had another node failed now, they might be lost. Either that disk"
            + " loses data, or a stale disk was put in its place: use an empty data directory"
            + " instead",
        group,
        node);
  }

  private void warn(String format, Object... values) {
    if (isAnnounced) {
      LOG.warn(format, values);
    } else {
      LOG.debug(format, values);
    }
  }

  private static void inform(boolean isNews, String format, Object... values) {
    if (isNews) {
      LOG.info(format, values);
    } else {
      LOG.debug(format, values);
    }
  }
}
