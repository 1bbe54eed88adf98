package io.troupe.sharding.internal.shard.client;

import io.troupe.sharding.internal.base.pekko.RecoveringActor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;

/**
 * The entities of this node, and their descendants, that have recovered another persistence id than
 * their entity's key. The shard of such an id does not run the entity, and cannot stop it.
 * Thread-safe.
 */
public final class ActorsOfOtherIds {
  private static final int MIN_COUNT_TO_SWEEP = 1_024;

  private final Map<String, List<ActorRef>> actors = new HashMap<>();

  /** Stopped actors are dropped whenever the map has doubled. */
  private int countToSweep = MIN_COUNT_TO_SWEEP;

  /** Call it before any actor reads the data of its recovery. */
  public void recovers(String persistenceId, ActorRef actor) {
    if (HostTerm.entityOf(actor.path())
        .filter(entity -> !HostTerm.keyOf(entity).equals(persistenceId))
        .isPresent()) {
      add(persistenceId, actor);
    }
  }

  private synchronized void add(String persistenceId, ActorRef actor) {
    actors.put(
        persistenceId,
        Stream.concat(running(persistenceId).stream(), Stream.of(actor)).distinct().toList());
    if (actors.size() >= countToSweep) {
      actors.values().removeIf(all -> all.stream().noneMatch(ActorsOfOtherIds::runs));
      countToSweep = Math.max(MIN_COUNT_TO_SWEEP, 2 * actors.size());
    }
  }

  /** Returns the actors that have recovered an id, and have not stopped. */
  public synchronized List<ActorRef> running(String persistenceId) {
    return actors.getOrDefault(persistenceId, List.of()).stream()
        .filter(ActorsOfOtherIds::runs)
        .toList();
  }

  private static boolean runs(ActorRef actor) {
    return !RecoveringActor.isStopped(actor);
  }
}
