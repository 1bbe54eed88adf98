package io.troupe.sharding.internal.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entities that run on this node because it leads their shard, each under its key {@code
 * TYPE|id}. The durable state store is not told which actor calls it, and finds the actor's
 * leadership here. Thread-safe.
 */
public final class HostedEntities {
  private final Map<String, HostTerm> terms = new ConcurrentHashMap<>();

  /** The keys of entities whose persistence id is another text, by that id, and the reverse. */
  private final Map<String, String> keysByPersistenceId = new ConcurrentHashMap<>();

  private final Map<String, String> persistenceIdsByKey = new ConcurrentHashMap<>();
  private final ThreadLocal<@Nullable String> recovering = new ThreadLocal<>();

  public HostedEntities() {}

  /** An entity starts. */
  public void started(String key, HostTerm term) {
    terms.put(key, term);
  }

  /** The entity has stopped. */
  public void stopped(String key) {
    terms.remove(key);
    String persistenceId = persistenceIdsByKey.remove(key);
    if (persistenceId != null) {
      keysByPersistenceId.remove(persistenceId, key);
    }
  }

  /** Runs the step in which an entity begins to recover, and so tells its persistence id. */
  public <T> T beginRecovery(String key, Supplier<T> step) {
    recovering.set(key);
    try {
      return step.get();
    } finally {
      recovering.remove();
    }
  }

  /**
   * The calling thread reads a durable state. If it is an entity that recovers, that is its own.
   */
  public void reads(String persistenceId) {
    String key = recovering.get();
    if (key != null && !key.equals(persistenceId)) {
      String before = persistenceIdsByKey.put(key, persistenceId);
      if (before != null) {
        keysByPersistenceId.remove(before, key);
      }
      keysByPersistenceId.put(persistenceId, key);
    }
  }

  /** Returns the keys that begin with a prefix. */
  public List<String> startingWith(String prefix) {
    return terms.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
  }

  /** Returns the leadership of the entity with a persistence id; empty if none runs here. */
  public Optional<HostTerm> termOf(String persistenceId) {
    return Optional.ofNullable(
        terms.get(keysByPersistenceId.getOrDefault(persistenceId, persistenceId)));
  }
}
