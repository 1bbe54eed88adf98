package io.troupe.persistence.internal.pekko;

import java.util.Optional;
import org.apache.pekko.actor.Actor;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.LocalActorRef;
import org.apache.pekko.actor.RepointableActorRef;
import org.apache.pekko.dispatch.BoundedMessageQueueSemantics;
import org.apache.pekko.persistence.Eventsourced;

/** Looks at the actor that asks for a replay, through its cell, which is internal to Pekko. */
public final class Recipients {
  /** By name, as this module does not depend on typed actors. */
  private static final String TYPED_ACTOR =
      "org.apache.pekko.actor.typed.internal.adapter.ActorAdapter";

  private Recipients() {}

  /** Throws if this version of Pekko does not fit. */
  static void check() throws ClassNotFoundException {
    ClassLoader loader = Recipients.class.getClassLoader();
    if (loader.getResource("org/apache/pekko/actor/typed/Behavior.class") != null) {
      Class.forName(TYPED_ACTOR, false, loader);
    }
  }

  /**
   * Returns whether this is a persistent actor of this JVM, and not a tool or a test's probe that
   * speaks the journal's protocol. Among typed actors, only event-sourced ones ask for a replay.
   */
  public static boolean isPersistentActor(ActorRef ref) {
    return cellOf(ref).filter(Recipients::isPersistent).isPresent();
  }

  /** A cell has no actor before its start, while it restarts, and after it has stopped. */
  private static boolean isPersistent(ActorCell cell) {
    Actor actor = cell.actor();
    Class<?> type = actor == null ? cell.props().actorClass() : actor.getClass();
    return Eventsourced.class.isAssignableFrom(type)
        || type.getName().equals(TYPED_ACTOR)
        || cell.isTerminated();
  }

  /** Returns whether a sender may have to wait for room in the actor's mailbox. */
  public static boolean mayBlockSenders(ActorRef ref) {
    return cellOf(ref)
        .filter(cell -> cell.mailbox().messageQueue() instanceof BoundedMessageQueueSemantics)
        .isPresent();
  }

  private static Optional<ActorCell> cellOf(ActorRef ref) {
    if (ref instanceof LocalActorRef local) {
      return Optional.of(local.underlying());
    }
    return ref instanceof RepointableActorRef top && top.lookup() instanceof ActorCell cell
        ? Optional.of(cell)
        : Optional.empty();
  }
}
