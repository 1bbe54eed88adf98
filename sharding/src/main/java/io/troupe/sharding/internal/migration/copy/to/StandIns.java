package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.base.pekko.JournalClient;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.PoisonPill;

/**
 * Actors that stand in for the persistent actors of the ids that were used last. Cassandra's plugin
 * writes the tags of an id only while the actor lives that has recovered the id. Thread-safe.
 */
final class StandIns implements AutoCloseable {
  private static final int MAX_ACTORS = 10_000;

  private final JournalClient journal;
  private final Map<String, ActorRef> actors =
      new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);
  private final Set<String> ready = new HashSet<>();

  StandIns(JournalClient journal) {
    this.journal = journal;
  }

  synchronized ActorRef of(String id) {
    if (actors.size() == MAX_ACTORS && !actors.containsKey(id)) {
      String eldest = actors.keySet().iterator().next();
      ready.remove(eldest);
      stop(Objects.requireNonNull(actors.remove(eldest)));
    }
    return actors.computeIfAbsent(id, it -> journal.newIdleActor());
  }

  /** Returns whether the id's actor has made the id's last write, and that has succeeded. */
  synchronized boolean beginWrite(String id) {
    of(id);
    return ready.remove(id);
  }

  /** Hears that a write has succeeded. */
  synchronized void endWrite(String id) {
    if (actors.containsKey(id)) {
      ready.add(id);
    }
  }

  private static void stop(ActorRef actor) {
    actor.tell(PoisonPill.getInstance(), ActorRef.noSender());
  }

  @Override
  public synchronized void close() {
    actors.values().forEach(StandIns::stop);
    actors.clear();
    ready.clear();
  }
}
