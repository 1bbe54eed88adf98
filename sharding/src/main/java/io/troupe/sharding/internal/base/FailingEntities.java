package io.troupe.sharding.internal.base;

import io.troupe.persistence.Printable;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.spi.FailingEntity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The entities that cannot recover, in the shards that this node leads. Each type has a bound of
 * its own, so that no type hides another. Thread-safe.
 */
public final class FailingEntities {

  private static final int MAX_NAMED_TYPES = 10;

  private final Map<String, Map<String, FailingEntity>> byType = new TreeMap<>();

  /** Adds or replaces an entity. Returns false if the list of its type is full. */
  public synchronized boolean put(FailingEntity entity) {
    Map<String, FailingEntity> ofType =
        byType.computeIfAbsent(entity.type(), first -> new TreeMap<>());
    boolean hasRoom = ofType.size() < FailingEntity.MAX_OF_TYPE || ofType.containsKey(entity.id());
    if (hasRoom) {
      ofType.put(entity.id(), entity);
    }
    return hasRoom;
  }

  public synchronized void remove(String type, String id) {
    Map<String, FailingEntity> ofType = byType.get(type);
    if (ofType != null) {
      ofType.remove(id);
    }
  }

  /** Returns the entities in the order of their types and ids. */
  public synchronized List<FailingEntity> all() {
    return byType.values().stream().flatMap(ofType -> ofType.values().stream()).toList();
  }

  /** Returns the number for each type that has or had a failing entity. */
  public synchronized Map<String, Integer> counts() {
    Map<String, Integer> counts = new TreeMap<>();
    byType.forEach((type, ofType) -> counts.put(type, ofType.size()));
    return counts;
  }

  /**
   * Returns one line for health, or none. Health is open to all, so the line has no id or cause.
   */
  public List<Finding> problems(NodeId self) {
    List<String> types =
        counts().entrySet().stream()
            .filter(count -> count.getValue() > 0)
            .map(count ->
                (count.getValue() == FailingEntity.MAX_OF_TYPE ? "at least " : "")
                    + count.getValue()
                    + " of type "
                    + Printable.of(count.getKey()))
            .toList();
    return types.isEmpty()
        ? List.of()
        : List.of(
            FindingCode.ENTITIES_FAIL.of(
                "entities cannot recover on %s: %s%s"
                    .formatted(
                        self,
                        types.stream().limit(MAX_NAMED_TYPES).collect(Collectors.joining(", ")),
                        types.size() > MAX_NAMED_TYPES ? ", and others" : ""),
                "`troupe entities --failing` shows which, and why"));
  }
}
