package io.troupe.actors.internal.group.client;

import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.common.SupervisorActor;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.ReplicaCommand;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Starts a group's actor for the supervisor, and tells the group's callers when it runs.
 *
 * @param behavior of the replica, or of the {@link GuestActor}
 */
record SupervisedGroup(
    Behavior<ReplicaCommand> behavior, Callers<ReplicaCommand, ?> callers, LeadershipUsers users)
    implements SupervisorActor.Child {
  @Override
  public String name() {
    return "replica";
  }

  @Override
  public ActorRef<?> start(ActorContext<?> supervisor, String actorName) {
    ActorRef<ReplicaCommand> started =
        supervisor.spawn(behavior, actorName, TroupeDispatcher.SELECTOR);
    callers.started(started);
    return started;
  }

  @Override
  public void stopped() {
    callers.stopped();
    users.forgetLeader();
  }

  @Override
  public void failed(String what, Throwable cause) {
    stopped();
    callers.failed(what, cause);
  }
}
