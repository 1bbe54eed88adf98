package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.ReplicaCommand.HandOverRound;
import io.troupe.actors.internal.group.client.LeadershipUsers;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RoleKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands leadership over in good order: first, whatever runs because this node leads finishes, while
 * the group still takes its writes; then another replica is told to stand. Belongs to the replica
 * actor.
 */
final class HandOver {
  private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);

  private final Replica replica;
  private final List<CompletableFuture<Done>> waiting = new ArrayList<>();
  private boolean isRunning;
  private long lastRound;
  private long dueNanos = Long.MAX_VALUE;

  HandOver(Replica replica) {
    this.replica = replica;
  }

  void on(ReplicaCommand command) {
    if (command instanceof ReplicaCommand.HandOver asked) {
      waiting.add(asked.done());
      begin(asked.target(), false);
    } else if (command instanceof ReplicaCommand.OfferLeadership offer) {
      if (replica.couldHandOver(offer.target())) {
        begin(Optional.of(offer.target()), true);
      }
    } else if (command instanceof ReplicaCommand.UsersFinished finished) {
      onFinished(finished);
    } else {
      LOG.error("group {}: no replica expects {}", replica.setup.group(), command);
    }
  }

  /** Returns when a transfer is given up: never, unless one is under way. */
  long dueNanos() {
    return dueNanos;
  }

  void tick(long nowNanos) {
    if (nowNanos >= dueNanos) {
      replica.setup.users().leaderChanged(replica.leadership());
      end();
    }
  }

  /** Hands over for good: the group has done without this replica. */
  void leave() {
    begin(Optional.empty(), false);
  }

  /**
   * @param mayRefuse whether this replica leads on if somebody cannot finish in time
   */
  private void begin(Optional<NodeId> target, boolean mayRefuse) {
    boolean isAlone = replica.members().all().equals(List.of(replica.setup.self()));
    if (replica.role() != RoleKind.LEADER || isAlone) {
      giveUp();
    } else if (!isRunning) {
      isRunning = true;
      LeadershipUsers users = replica.setup.users();
      ActorRef<ReplicaCommand> self = replica.setup.replica();
      HandOverRound round = new HandOverRound(++lastRound, target, mayRefuse, users.changes());
      users
          .finish(mayRefuse)
          .whenComplete(
              (done, failure) ->
                  self.tell(new ReplicaCommand.UsersFinished(round, failure != null)));
    }
  }

  /** A transfer ends the lease at once, so all must have finished since the last change (I30). */
  private void onFinished(ReplicaCommand.UsersFinished finished) {
    HandOverRound round = finished.round();
    if (!isRunning || round.number() != lastRound) {
      return;
    }
    if (round.changes() != replica.setup.users().changes()) {
      isRunning = false;
      begin(round.target(), round.mayRefuse());
    } else if (round.mayRefuse() && finished.hasFailed()) {
      goOn();
    } else {
      transfer(round.target());
    }
  }

  /** Users that have finished go on if they hear that this replica leads. */
  private void giveUp() {
    if (replica.role() == RoleKind.LEADER) {
      replica.setup.users().leaderChanged(replica.leadership());
    }
    end();
  }

  /** Leads on, unless a hand-over that cannot be refused was asked for meanwhile. */
  private void goOn() {
    isRunning = false;
    if (waiting.isEmpty() && replica.members().quorums().contains(replica.setup.self())) {
      replica.setup.users().leaderChanged(replica.leadership());
    } else {
      begin(Optional.empty(), false);
    }
  }

  private void transfer(Optional<NodeId> target) {
    dueNanos = replica.now() + replica.setup.settings().raft().electionTimeoutNanos();
    replica.step(new RaftInput.TransferLeadership(target));
  }

  /** Another replica leads, or none could be found that does. */
  void end() {
    isRunning = false;
    dueNanos = Long.MAX_VALUE;
    waiting.forEach(done -> done.complete(Done.getInstance()));
    waiting.clear();
  }
}
