package io.troupe.persistence.plugin;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/**
 * The recoveries that are under way in one journal and its snapshot store, at most one for each
 * actor. An actor that asks again has given the earlier one up: it has timed out or failed, and was
 * restarted. Thread-safe.
 */
@InternalApi
public final class Recoveries {
  /** Actors that stop after their snapshot is loaded leave an entry, so the oldest are dropped. */
  private static final int MAX_ENTRIES = 100_000;

  private record Key(ActorRef actor, String persistenceId) {}

  /**
   * A replay of events.
   *
   * @param takeover that was made for the actor's snapshot, if any
   * @param isMisled whether the actor may have taken what was meant for an earlier incarnation
   */
  record Replay(Recovery recovery, Recovery.@Nullable Takeover takeover, boolean isMisled) {}

  private final Map<Key, Recovery> current = new LinkedHashMap<>();

  /** An actor asks for its snapshot. */
  public synchronized Recovery beginSnapshot(ActorRef actor, String persistenceId) {
    Key key = new Key(actor, persistenceId);
    OptionalLong earlier =
        abandon(key).flatMap(Recovery::loaded).stream()
            .mapToLong(Recovery.LoadedSnapshot::sequenceNr)
            .findAny();
    return put(key, new Recovery(actor, true, earlier));
  }

  /** An actor asks for its events. */
  synchronized Replay beginReplay(ActorRef actor, String persistenceId, long fromSequenceNr) {
    Key key = new Key(actor, persistenceId);
    Optional<Recovery> before = abandon(key);
    return new Replay(
        put(key, new Recovery(actor, false, OptionalLong.empty())),
        before.flatMap(Recovery::loaded).map(Recovery.LoadedSnapshot::takeover).orElse(null),
        before.filter(last -> last.mayMislead(fromSequenceNr)).isPresent());
  }

  /** Sends the last message of a replay, and forgets the replay. */
  synchronized void endReplay(ActorRef actor, String persistenceId, Recovery replay, Object last) {
    current.remove(new Key(actor, persistenceId), replay);
    replay.tell(last);
    replay.abandon();
  }

  private Optional<Recovery> abandon(Key key) {
    Optional<Recovery> before = Optional.ofNullable(current.remove(key));
    before.ifPresent(Recovery::abandon);
    return before;
  }

  private Recovery put(Key key, Recovery recovery) {
    current.put(key, recovery);
    if (current.size() > MAX_ENTRIES) {
      current.remove(current.keySet().iterator().next());
    }
    return recovery;
  }
}
