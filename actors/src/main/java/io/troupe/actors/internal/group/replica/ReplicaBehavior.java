package io.troupe.actors.internal.group.replica;

import io.troupe.actors.GroupStatus;
import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.MembersChangeException;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.common.BrokenReplicaException;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.group.machine.MachineActor;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RoleKind;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The part of a replica actor's behavior that is the same in every role: give the protocol what
 * happened, and become the role that follows. What happens to clients' requests is the role's own.
 */
abstract sealed class ReplicaBehavior extends AbstractBehavior<ReplicaCommand>
    permits FollowerBehavior, CandidateBehavior, LeaderBehavior {
  final Replica replica;
  private final RoleKind role;

  ReplicaBehavior(ActorContext<ReplicaCommand> context, Replica replica, RoleKind role) {
    super(context);
    this.replica = replica;
    this.role = role;
  }

  /** The behavior for the role that {@code replica} has now. */
  static Behavior<ReplicaCommand> of(ActorContext<ReplicaCommand> context, Replica replica) {
    return switch (replica.role()) {
      case FOLLOWER -> new FollowerBehavior(context, replica);
      case CANDIDATE -> new CandidateBehavior(context, replica);
      case LEADER -> LeaderBehavior.create(context, replica);
    };
  }

  /** A client's request, of this node or forwarded by another. */
  abstract void onRequest(Request request);

  /** All requests that were in the mailbox have been seen. */
  void onFlush() {}

  /** The own journal confirmed a write, or another replica did. */
  void onProgress() {}

  /** Time has passed. */
  void onTick() {}

  /** The role ends. */
  void leave() {}

  @Override
  public final Receive<ReplicaCommand> createReceive() {
    return newReceiveBuilder()
        .onAnyMessage(this::onCommand)
        .onSignal(
            PostStop.class,
            signal -> {
              leave();
              replica.stop();
              return this;
            })
        .build();
  }

  private Behavior<ReplicaCommand> onCommand(ReplicaCommand command) {
    try {
      return handle(command);
    } catch (BrokenReplicaException broken) {
      return fail(ReplicaActor.failed(broken));
    }
  }

  private Behavior<ReplicaCommand> handle(ReplicaCommand command) {
    if (command instanceof Request request) {
      take(request);
    } else if (command instanceof ReplicaCommand.Flush) {
      onFlush();
    } else if (command instanceof ReplicaCommand.LogPersisted persisted) {
      replica.persisted(persisted.write());
      if (replica.role() == role) {
        onProgress();
      }
    } else if (command instanceof ReplicaCommand.FromPeer message) {
      if (message.message() instanceof RaftMessage.RequestPreVote) {
        replica.endDelay(); // the one whose turn it is shall lead, not the one that was asked
      }
      replica.step(new RaftInput.Received(message.from(), message.header(), message.message()));
      if (replica.role() == role) {
        onProgress();
      }
    } else if (command instanceof ReplicaCommand.Failed failed) {
      return fail(failed);
    } else if (command instanceof ReplicaCommand.Retire retire) {
      return retire(retire);
    } else {
      onOther(command);
    }
    return next();
  }

  private void take(Request request) {
    if (replica.outputs.isDestroyed()) {
      request.replyTo().rejected(Reason.DESTROYED, MachineActor.DESTROYED, Optional.empty());
    } else {
      replica.endDelay(); // first, or the request would go to the leader that is lost
      onRequest(request);
    }
  }

  private void onOther(ReplicaCommand command) {
    if (command instanceof ReplicaCommand.Tick) {
      replica.tick();
      onTick();
      retryHeld();
    } else if (command instanceof ReplicaCommand.Happened happened) {
      replica.happened(happened.input());
    } else if (command instanceof ReplicaCommand.StateDurable durable) {
      replica.stateDurable(durable.index());
    } else if (command instanceof ReplicaCommand.StateRestored) {
      replica.outputs.stateRestored();
    } else if (command instanceof ReplicaCommand.ForwardedWrite forwarded) {
      take(replica.received.of(forwarded));
    } else if (command instanceof ReplicaCommand.ForwardedRead forwarded) {
      replica.received.of(forwarded).ifPresent(this::take);
    } else if (command instanceof ReplicaCommand.ForwardedReadIndex forwarded) {
      take(replica.received.of(forwarded));
    } else if (command instanceof ReplicaCommand.ForwardedChange forwarded) {
      replica.received.of(forwarded).ifPresent(this::take);
    } else if (command instanceof ReplicaCommand.ForwardedReply reply) {
      replica.onReply(reply);
      if (replica.forwarding.hasHeld()
          && replica.leader().filter(next -> !next.equals(reply.from())).isPresent()) {
        retryHeld(); // the next leader was heard before the refusal of the last one
      }
    } else if (command instanceof SnapshotCommand work) {
      replica.setup.snapshots().tell(work);
    } else if (command instanceof ReplicaCommand.ChunkRead chunk) {
      replica.send(chunk);
    } else if (command instanceof ReplicaCommand.LocalRead read && replica.lacksState()) {
      take(new Request.Read(read.query(), read.replyTo(), replica.now(), 0));
    } else if (command instanceof ReplicaCommand.LocalRead read) {
      replica.readLocally(read);
    } else if (command instanceof ReplicaCommand.GetStatus get) {
      get.result().complete(replica.status());
    } else if (command instanceof ReplicaCommand.GoOnAlone alone) {
      replica.membersChange.begin(alone);
    } else if (command instanceof ReplicaCommand.ConfirmLeader confirm) {
      onConfirmLeader(confirm);
    } else {
      replica.handOver.on(command);
    }
  }

  /** Requests that came back from a node which does not lead are tried again, once a tick. */
  private void retryHeld() {
    for (Request request : replica.forwarding.takeHeld()) {
      take(request);
    }
  }

  void onConfirmLeader(ReplicaCommand.ConfirmLeader confirm) {
    confirm.result().complete(LeaderConfirmation.NO);
  }

  private Behavior<ReplicaCommand> next() {
    if (replica.role() == role) {
      return this;
    }
    leave();
    return of(getContext(), replica);
  }

  /**
   * One that takes part in a change of members that is under way may be needed for it. That is
   * looked at, and the last answer given, in one step: nobody counts on this replica afterwards.
   */
  private Behavior<ReplicaCommand> retire(ReplicaCommand.Retire retire) {
    if (replica.isNeeded()) {
      GroupStatus status = replica.status();
      String why = "group " + status.group() + ": " + status.node() + " may be a member, of ";
      retire
          .done()
          .completeExceptionally(new MembersChangeException.Refused(why + status.members()));
      replica.checkMembers(retire.nodes());
      return next();
    }
    leave();
    replica.stop();
    retire.done().complete(Done.getInstance());
    return Behaviors.receive(ReplicaCommand.class)
        .onAnyMessage(
            late -> {
              late.giveUp("this node's replica is deleted");
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<ReplicaCommand> fail(ReplicaCommand.Failed failed) {
    leave();
    return ReplicaActor.failed(replica, failed);
  }
}
