package io.troupe.sharding.internal.base.pekko;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.cluster.sharding.internal.EventSourcedRememberEntitiesShardStore;
import scala.jdk.javaapi.CollectionConverters;

/** Reads what Cluster Sharding persists with {@code remember-entities-store = eventsourced}. */
public final class RememberedByPekko {
  private static final Pattern SHARD = Pattern.compile("/sharding/(.+?)Shard/.+");

  private RememberedByPekko() {}

  /** Returns the entity type, if this is the persistence id of one of Pekko's shards. */
  public static Optional<String> typeOf(String persistenceId) {
    Matcher matcher = SHARD.matcher(persistenceId);
    return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  /** Applies a snapshot or an event of such a shard to the ids of its entities. */
  public static void apply(Object stored, Set<String> entityIds) {
    addStarted(stored, entityIds);
    if (stored instanceof EventSourcedRememberEntitiesShardStore.EntitiesStopped stopped) {
      entityIds.removeAll(CollectionConverters.asJava(stopped.entities()));
    }
  }

  /** Adds the entities that a snapshot holds, or that an event starts. */
  public static void addStarted(Object stored, Set<String> entityIds) {
    switch (stored) {
      case EventSourcedRememberEntitiesShardStore.State state ->
          entityIds.addAll(CollectionConverters.asJava(state.entities()));
      case EventSourcedRememberEntitiesShardStore.EntitiesStarted started ->
          entityIds.addAll(CollectionConverters.asJava(started.entities()));
      default -> {}
    }
  }
}
