package io.troupe.simulator.raft;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.support.Beat;
import io.troupe.protocols.support.Promises;
import io.troupe.protocols.support.Reachability;
import io.troupe.protocols.support.Support;
import io.troupe.protocols.support.SupportTable;
import io.troupe.simulator.ShellBug;
import io.troupe.simulator.raft.Post.NodeBeat;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Does the part of a gateway that tells a replica which other nodes live: for one process. */
final class NodeSupport {
  static final long BEAT_NANOS = Duration.ofMillis(100).toNanos();
  private static final long SUPPORT_NANOS = 6 * BEAT_NANOS;
  private static final Beat GREETING = new Beat(1, 0, 1);

  /** A process of another node. */
  private static final class Link {
    private final int process;
    private final Support support;
    private final Reachability reachability;
    private long heardNanos;

    private Link(int process, Support support, long nowNanos) {
      this.process = process;
      this.support = support;
      this.reachability = new Reachability(support, 3 * BEAT_NANOS, nowNanos);
    }
  }

  private final RaftNode node;
  private final int process;
  private final SupportTable table;
  private final Map<NodeId, Link> links = new LinkedHashMap<>();

  NodeSupport(RaftNode node) {
    this.node = node;
    this.process = node.processes();
    this.table = new SupportTable(SUPPORT_NANOS, process, node.nowNanos());
  }

  boolean isOfThisProcess() {
    return process == node.processes();
  }

  Promises promises() {
    Set<ShellBug> bugs = node.world().shellBugs();
    return new Promises() {
      @Override
      public long given(NodeId peer, long nowNanos) {
        return table.given(peer, nowNanos);
      }

      @Override
      public long receivedUntil(NodeId peer, long number) {
        long until = table.receivedUntil(peer, number);
        Link link = links.get(peer);
        if (until == Long.MIN_VALUE || link == null) {
          return until;
        } else if (bugs.contains(ShellBug.COUNTS_SUPPORT_FROM_THE_ANSWER)) {
          return link.heardNanos + SUPPORT_NANOS / 5 * 4;
        }
        return bugs.contains(ShellBug.IGNORES_DRIFT) ? until + SUPPORT_NANOS / 5 : until;
      }

      @Override
      public long withdraw(NodeId peer) {
        return bugs.contains(ShellBug.SUPPORTS_A_DEPOSED_LEADER)
            ? node.nowNanos()
            : table.withdraw(peer);
      }

      @Override
      public long withdrawAll() {
        long until = table.withdrawAll();
        return bugs.contains(ShellBug.FORGETS_ITS_PROMISES) ? node.nowNanos() : until;
      }
    };
  }

  /** Sends a beat to {@code peer}, and tells the replica what has changed. */
  void beat(NodeId peer) {
    long now = node.nowNanos();
    Link link = links.get(peer);
    if (link == null) {
      node.send(peer, new NodeBeat(process, 0, GREETING));
      return;
    }
    node.send(peer, new NodeBeat(process, link.process, link.support.beat(now)));
    link.reachability.look(
        now,
        () -> node.deliver(new RaftInput.PeerReachable(peer)),
        () -> node.deliver(new RaftInput.PeerUnreachable(peer)));
  }

  void receive(NodeId from, NodeBeat sent) {
    Link link = links.get(from);
    if (link == null || link.process < sent.process()) {
      if (link != null && link.reachability.isReachable()) {
        node.deliver(new RaftInput.PeerUnreachable(from));
      }
      link = new Link(sent.process(), table.meet(from, node.nowNanos()), node.nowNanos());
      links.put(from, link);
    }
    if (link.process == sent.process() && sent.to() == process) {
      link.support.onBeat(sent.beat(), node.nowNanos());
      link.heardNanos = node.nowNanos();
    }
  }

  /** The replica is told that {@code peer} is lost, or has started anew: it must hear the truth. */
  void forget(NodeId peer) {
    Link link = links.get(peer);
    if (link != null) {
      link.reachability.doubt();
    }
  }

  /** A new replica knows nothing yet. */
  void forgetAll() {
    links.keySet().forEach(this::forget);
  }
}
