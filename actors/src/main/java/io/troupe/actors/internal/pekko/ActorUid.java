package io.troupe.actors.internal.pekko;

import org.apache.pekko.actor.ActorPath;

/** The number that tells apart the actors that had one path. Its accessor is internal to Pekko. */
public final class ActorUid {
  /** Stands for whichever actor has the path. */
  public static final int ANY = 0;

  private ActorUid() {}

  public static int of(ActorPath path) {
    return path.uid();
  }
}
