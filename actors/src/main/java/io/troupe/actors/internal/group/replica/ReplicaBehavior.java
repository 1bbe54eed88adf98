package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.common.BrokenReplicaException;
import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.client.ClientCommand;
import io.troupe.actors.internal.group.machine.MachineReply;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** Gives a running {@link Replica} its messages, until it fails, retires or is stopped. */
final class ReplicaBehavior extends AbstractBehavior<ReplicaCommand> {
  private final Replica replica;
  private final OldCopyGuard guard;
  private final ReplicaActor.Setup setup;

  ReplicaBehavior(
      ActorContext<ReplicaCommand> actor,
      Replica replica,
      OldCopyGuard guard,
      ReplicaActor.Setup setup) {
    super(actor);
    this.replica = replica;
    this.guard = guard;
    this.setup = setup;
  }

  /** Tells the supervisor why the replica stops, and returns the behavior that stops it. */
  static Behavior<ReplicaCommand> stopped(
      ActorContext<ReplicaCommand> actor,
      ActorRef<SupervisorCommand> supervisor,
      ReplicaCommand.Failed failure) {
    supervisor.tell(
        new SupervisorCommand.Failed(
            actor.getSelf(), failure.what(), failure.cause(), failure.isFinal()));
    return Behaviors.stopped();
  }

  static ReplicaCommand.Failed failure(BrokenReplicaException broken) {
    return new ReplicaCommand.Failed("the replica is broken", broken, true);
  }

  @Override
  public Receive<ReplicaCommand> createReceive() {
    return newReceiveBuilder()
        .onAnyMessage(this::onCommand)
        .onSignal(
            PostStop.class,
            signal -> {
              replica.stop();
              return this;
            })
        .build();
  }

  private Behavior<ReplicaCommand> onCommand(ReplicaCommand command) {
    if (command instanceof ReplicaCommand.Failed failure) {
      return fail(failure);
    } else if (command instanceof MachineReply.CopyNeeded needed) {
      setup.copyNeeded().set(needed.position());
      return Behaviors.stopped(); // the supervisor starts it again
    } else if (guard.setAsideIfOutvoted()) {
      command.giveUp("this node's replica is set aside");
      return fail(OldCopyGuard.setAside());
    } else if (guard.needsNewName()) {
      command.giveUp("this node's replica starts again");
      return Behaviors.stopped(); // the supervisor starts it again
    } else if (command instanceof ClientCommand.Retire retire && !replica.isNeeded()) {
      return retire(retire);
    }
    try {
      replica.handle(command);
      return this;
    } catch (BrokenReplicaException broken) {
      return fail(failure(broken));
    }
  }

  /** The check and the last answer are one step, so nobody counts on this replica afterwards. */
  private Behavior<ReplicaCommand> retire(ClientCommand.Retire retire) {
    replica.stop();
    retire.done().complete(Done.getInstance());
    return Behaviors.receive((_, late) -> {
      late.giveUp("this node's replica is deleted");
      return Behaviors.same();
    });
  }

  private Behavior<ReplicaCommand> fail(ReplicaCommand.Failed failure) {
    replica.stop();
    return stopped(getContext(), setup.neighbors().supervisor(), failure);
  }
}
