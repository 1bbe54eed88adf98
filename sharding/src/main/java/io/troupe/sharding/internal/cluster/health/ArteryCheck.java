package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.Contact;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Note;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds out whether Artery works towards the other nodes. Their reports do not show that, as they
 * may take Troupe's own port. Thread-safe.
 */
final class ArteryCheck {
  private static final String QUESTION = "artery-question-1";
  private static final String ANSWER = "artery-answer-1";

  /** After an outage, Artery connects later than Troupe's own port, and a downed node ends. */
  private static final int TICKS_OF_GRACE = 10;

  private final ReplicaHost host;
  private final Map<NodeId, Integer> ticksWithout = new ConcurrentHashMap<>();
  private final Set<NodeId> answered = ConcurrentHashMap.newKeySet();

  ArteryCheck(ReplicaHost host, Notes notes) {
    this.host = host;
    notes.listen(QUESTION, (sender, text) -> send(sender, ANSWER));
    notes.listen(ANSWER, (sender, text) -> answered.add(sender));
  }

  /** Asks those of the nodes through Artery that have not answered there. */
  void ask(List<NodeId> nodes) {
    nodes.stream()
        .filter(node -> !isProven(node) && host.isReachable(node))
        .forEach(node -> send(node, QUESTION));
  }

  /** Returns whether Artery has carried messages both ways in this run, if a node has reported. */
  boolean isProven(NodeId node) {
    return node.equals(host.self().orElseThrow()) || answered.contains(node);
  }

  /** Counts for how long nodes have been heard without Artery. Call it each second. */
  void tick(List<NodeId> nodes) {
    List<NodeId> without =
        nodes.stream().filter(node -> host.contactWith(node) == Contact.WITHOUT_ARTERY).toList();
    ticksWithout.keySet().retainAll(without);
    without.forEach(node -> ticksWithout.merge(node, 1, Integer::sum));
  }

  /** Returns a finding if some of the nodes keep being heard, but not through Artery. */
  List<Finding> problems(List<NodeId> nodes) {
    List<NodeId> without =
        nodes.stream()
            .filter(node -> ticksWithout.getOrDefault(node, 0) >= TICKS_OF_GRACE)
            .toList();
    return without.isEmpty()
        ? List.of()
        : List.of(
            FindingCode.ARTERY_BLOCKED.of(
                without,
                "node %s reaches %s, but not through Artery, so Pekko Cluster does not work between them"
                    .formatted(host.self().orElseThrow(), without),
                "open Artery's port. If it is open, or Pekko has logged a quarantine, restart one"
                    + " end, such as this node after `troupe nodes can-stop "
                    + host.self().orElseThrow()
                    + "`"));
  }

  private void send(NodeId node, String topic) {
    Note note = new Note(host.self().orElseThrow(), topic, "");
    host.addressOf(node)
        .ifPresent(at -> host.surroundings().actorAt(at, Surveyor.PATH).accept(note));
  }
}
