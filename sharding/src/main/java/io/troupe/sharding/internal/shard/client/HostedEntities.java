package io.troupe.sharding.internal.shard.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The entities that run on this node because it leads their shard, each under its key {@code
 * TYPE|id}. Thread-safe.
 */
public final class HostedEntities {
  private final Map<String, HostTerm> running = new ConcurrentHashMap<>();

  /** An entity starts. */
  public void started(String key, HostTerm term) {
    running.put(key, term);
  }

  /** The entity has stopped. */
  public void stopped(String key) {
    running.remove(key);
  }

  /** Returns the keys that begin with a prefix. */
  public List<String> startingWith(String prefix) {
    return running.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
  }

  /** Returns the leadership of the entity with a key; empty if it does not run here. */
  public Optional<HostTerm> termOf(String key) {
    return Optional.ofNullable(running.get(key));
  }
}
