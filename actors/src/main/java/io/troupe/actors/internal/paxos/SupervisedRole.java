package io.troupe.actors.internal.paxos;

import io.troupe.actors.internal.common.Awaited;
import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.common.SupervisorActor;
import io.troupe.protocols.paxos.PaxosRole;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * A role as its supervisor needs it. Callers talk to the proposer; to them, a failure of any role
 * counts.
 *
 * @param start starts the role's actor as a child of the supervisor, under a name
 */
public record SupervisedRole(
    PaxosRole role,
    Callers<Awaited, ?> callers,
    BiFunction<ActorContext<?>, String, ActorRef<Object>> start)
    implements SupervisorActor.Child {
  @Override
  public String name() {
    return role.toString();
  }

  @Override
  public ActorRef<?> start(ActorContext<?> supervisor, String actorName) {
    ActorRef<Object> started = start.apply(supervisor, actorName);
    if (role == PaxosRole.PROPOSER) {
      callers.started(started.narrow());
    }
    return started;
  }

  @Override
  public void stopped() {
    if (role == PaxosRole.PROPOSER) {
      callers.stopped();
    }
  }

  @Override
  public void failed(String what, Throwable cause) {
    callers.failed(what, cause);
  }
}
