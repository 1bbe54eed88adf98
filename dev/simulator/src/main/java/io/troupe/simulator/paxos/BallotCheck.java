package io.troupe.simulator.paxos;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.Ballot;
import io.troupe.simulator.InvariantViolation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Watches the ballots of a run from outside. I16: a promise or an acceptance leaves a node only
 * when it is on the node's disk. I23: no promise falls, and nothing is accepted below one. I24: a
 * ballot belongs to one proposer and has one value, in all lives of that proposer.
 *
 * @param <K> names what is decided: the number of a decision, or the key of a register
 * @param <V> the values
 */
final class BallotCheck<K, V> {
  private record At<K>(NodeId node, K key) {}

  private record In<K>(K key, Ballot ballot) {}

  private final Map<At<K>, Ballot> promised = new HashMap<>();
  private final Map<At<K>, Ballot> durablyPromised = new HashMap<>();
  private final Map<In<K>, Set<NodeId>> voters = new HashMap<>();
  private final Map<In<K>, V> proposed = new HashMap<>();

  /** A life of {@code node} begins with its durable promises. The others are gone. */
  void started(NodeId node) {
    promised.keySet().removeIf(at -> at.node.equals(node));
    durablyPromised.forEach((at, ballot) -> {
      if (at.node.equals(node)) {
        promised.put(at, ballot);
      }
    });
  }

  /** The node writes that it takes {@code ballot}, and promises {@code next} with it. */
  void writing(NodeId node, K key, Ballot ballot, Ballot next, Object event) {
    raise(promised, new At<>(node, key), ballot, next, event);
  }

  /** The same is on the node's disk now. */
  void durable(NodeId node, K key, Ballot ballot, Ballot next, Object event) {
    raise(durablyPromised, new At<>(node, key), ballot, next, event);
  }

  private void raise(Map<At<K>, Ballot> of, At<K> at, Ballot ballot, Ballot next, Object event) {
    Ballot before = of.getOrDefault(at, Ballot.NONE);
    if (!ballot.isAtLeast(before)) {
      throw new InvariantViolation(
          "I23", at.node + " writes " + event + " after promising " + before);
    }
    of.put(at, next);
  }

  /** The disk of {@code node} holds an acceptance. Returns all nodes that have accepted so. */
  Set<NodeId> accepted(NodeId node, K key, Ballot ballot) {
    Set<NodeId> all = voters.computeIfAbsent(new In<>(key, ballot), any -> new HashSet<>());
    all.add(node);
    return all;
  }

  void sendsPromise(NodeId from, K key, Ballot ballot, Object message) {
    boolean durable =
        durablyPromised.getOrDefault(new At<>(from, key), Ballot.NONE).isAtLeast(ballot);
    refuseUnless(durable, from, message);
  }

  void sendsAccepted(NodeId from, K key, Ballot ballot, Object message) {
    boolean durable = voters.getOrDefault(new In<>(key, ballot), Set.of()).contains(from);
    refuseUnless(durable, from, message);
  }

  private static void refuseUnless(boolean durable, NodeId from, Object message) {
    if (!durable) {
      throw new InvariantViolation("I16", from + " says " + message + ", not on its disk");
    }
  }

  void sendsPrepare(NodeId from, Ballot ballot) {
    if (!ballot.node().equals(from)) {
      throw new InvariantViolation("I24", from + " uses " + ballot);
    }
  }

  void sendsAccept(NodeId from, K key, Ballot ballot, V value, Object message) {
    sendsPrepare(from, ballot);
    V before = proposed.putIfAbsent(new In<>(key, ballot), value);
    if (before != null && !before.equals(value)) {
      throw new InvariantViolation(
          "I24", message + " proposed after " + before + " in that ballot");
    }
  }
}
