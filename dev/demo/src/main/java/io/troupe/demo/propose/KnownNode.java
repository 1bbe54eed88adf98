package io.troupe.demo.propose;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.Ballot;
import io.troupe.protocols.paxos.LastAccepted;
import io.troupe.protocols.paxos.PaxosEvent;
import io.troupe.protocols.paxos.PaxosInput;
import io.troupe.protocols.paxos.PaxosMemory;
import io.troupe.protocols.paxos.PaxosMessage;
import io.troupe.protocols.paxos.PaxosOutput.PhaseChanged;
import io.troupe.protocols.paxos.Phase;
import io.troupe.protocols.paxos.Proposal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node's Paxos roles, as the recorder knows it from their steps. It explains the
 * next ones.
 */
final class KnownNode {
  private final PaxosMemory journal = new PaxosMemory();
  private final Map<NodeId, LastAccepted<Bytes>> promises = new HashMap<>();
  private final Set<Exchanged> sent = new HashSet<>();
  private final Set<Exchanged> received = new HashSet<>();
  private Phase phase = Phase.IDLE;
  private Ballot attempt = Ballot.NONE;
  private @Nullable Bytes wanted;
  private @Nullable Bytes learned;

  /** A message to or from another node. */
  private record Exchanged(NodeId peer, PaxosMessage message) {}

  /** Returns what the acceptor and the proposer have in their journals. */
  PaxosMemory journal() {
    return journal;
  }

  Phase phase() {
    return phase;
  }

  /** Returns the value that the proposer was asked for first. */
  Optional<Bytes> wanted() {
    return Optional.ofNullable(wanted);
  }

  /** Returns the value that the learner knows to be chosen. */
  Optional<Bytes> learned() {
    return Optional.ofNullable(learned);
  }

  /** Returns whether no message can tell the node anything new. */
  boolean isDone() {
    return learned != null && (phase == Phase.IDLE || phase == Phase.DECIDED);
  }

  /** Returns how many acceptors have promised the proposer its present ballot. */
  int promises() {
    return promises.size();
  }

  /** Returns the highest proposal that these acceptors had accepted. */
  Optional<Proposal<Bytes>> highestAccepted() {
    return promises.values().stream()
        .flatMap(last -> last.proposal().stream())
        .max((one, other) -> one.ballot().compareTo(other.ballot()));
  }

  /** Notes an input of the proposer. */
  void propose(PaxosInput input) {
    if (input instanceof PaxosInput.Propose propose && wanted == null) {
      wanted = propose.value();
    } else if (input instanceof PaxosInput.Received message
        && message.message() instanceof PaxosMessage.Promise promise
        && phase == Phase.PREPARING
        && promise.ballot().equals(attempt)) {
      promises.put(message.from(), promise.lastAccepted());
    }
  }

  void changePhase(PhaseChanged change) {
    phase = change.phase();
    attempt = change.ballot();
    if (phase == Phase.PREPARING) {
      promises.clear();
    }
  }

  void persist(PaxosEvent event) {
    journal.apply(event);
  }

  void learn(Bytes value) {
    learned = value;
  }

  void receive(NodeId from, PaxosMessage message) {
    received.add(new Exchanged(from, message));
  }

  boolean hasReceived(NodeId from, PaxosMessage message) {
    return received.contains(new Exchanged(from, message));
  }

  /** Returns whether the node sends this message to {@code peer} for the first time. */
  boolean isNew(NodeId peer, PaxosMessage message) {
    return sent.add(new Exchanged(peer, message));
  }
}
