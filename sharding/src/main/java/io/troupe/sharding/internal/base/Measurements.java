package io.troupe.sharding.internal.base;

import io.troupe.sharding.spi.StoreListener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes what the parts of a node measure on to its {@link StoreListener}s, and keeps the levels of
 * each entity type. Thread-safe.
 */
public final class Measurements {
  private static final Logger LOG = LoggerFactory.getLogger(Measurements.class);
  private static final int MAX_COUNTS = 4;

  private final List<StoreListener> listeners = new CopyOnWriteArrayList<>();
  private final Map<String, OfType> types = new ConcurrentHashMap<>();
  private final OfType other = new OfType(StoreListener.OTHER_TYPE);
  private final FailingEntities failing = new FailingEntities();
  private final OverdueStops overdueStops = new OverdueStops();

  /** The counts of messages that are under way; none unless an operator asks. */
  private final List<MessageCount> counts = new CopyOnWriteArrayList<>();

  public FailingEntities failing() {
    return failing;
  }

  public OverdueStops overdueStops() {
    return overdueStops;
  }

  /** Begins to count messages; empty if too many counts are under way. */
  public synchronized Optional<MessageCount> beginCount() {
    if (counts.size() >= MAX_COUNTS) {
      return Optional.empty();
    }
    MessageCount count = new MessageCount();
    counts.add(count);
    return Optional.of(count);
  }

  public void endCount(MessageCount count) {
    counts.remove(count);
  }

  public void addListener(StoreListener listener) {
    listeners.add(listener);
  }

  public void removeListener(StoreListener listener) {
    listeners.remove(listener);
  }

  /** Returns whether anybody listens. If not, callers need not take the time. */
  public boolean hasListeners() {
    return !listeners.isEmpty();
  }

  /** Returns the measurements of an entity type that is started on this node. */
  public OfType ofType(String type) {
    return types.computeIfAbsent(type, OfType::new);
  }

  /** Returns those of a type that another node names, which may not be started on this one. */
  public OfType ofAnyType(String type) {
    return types.getOrDefault(type, other);
  }

  /** Returns those of the type that a persistence id names. An unknown name may be a user's id. */
  public OfType ofPersistenceId(String id) {
    int end = id.indexOf('|');
    return end < 0 ? other : ofAnyType(id.substring(0, end));
  }

  /** Returns the number of entities in memory, by type. */
  public Map<String, Integer> entities() {
    return levels(type -> type.entities);
  }

  /** Returns the number of messages that wait for a leader, by type. */
  public Map<String, Integer> heldMessages() {
    return levels(type -> type.held);
  }

  private Map<String, Integer> levels(Function<OfType, AtomicInteger> level) {
    Map<String, Integer> levels = new HashMap<>();
    types.forEach((name, type) -> levels.put(name, level.apply(type).get()));
    return levels;
  }

  public void elected() {
    tell(StoreListener::elected);
  }

  public void callAttempted(String kind, boolean hasFailed, long nanos) {
    tell(listener -> listener.callAttempted(kind, hasFailed, nanos));
  }

  public void callFailed(String kind) {
    tell(listener -> listener.callFailed(kind));
  }

  public void callGivenUp(String kind) {
    tell(listener -> listener.callGivenUp(kind));
  }

  public void synced(long nanos) {
    tell(listener -> listener.synced(nanos));
  }

  /** The caller may be the journal's thread, which a listener must not be able to end. */
  private void tell(Consumer<StoreListener> event) {
    if (listeners.isEmpty()) {
      return;
    }
    for (StoreListener listener : listeners) {
      try {
        event.accept(listener);
      } catch (RuntimeException | LinkageError failure) {
        onFailure(listener, failure);
      }
    }
  }

  private void onFailure(StoreListener listener, Throwable failure) {
    if (listeners.remove(listener)) {
      LOG.error("a listener for metrics has failed, and counts nothing more", failure);
    }
  }

  /** The measurements of one entity type. {@link StoreListener} describes them. */
  public final class OfType {
    private final String type;
    private final AtomicInteger entities = new AtomicInteger();
    private final AtomicInteger held = new AtomicInteger();

    private OfType(String type) {
      this.type = type;
    }

    /** Counts entities that have started, or with a negative number, stopped. */
    public void addEntities(int count) {
      entities.addAndGet(count);
    }

    /** Notes one message to an entity, if messages are being counted. */
    public void count(String entityId, int shard) {
      if (!counts.isEmpty()) {
        counts.forEach(count -> count.add(type, entityId, shard));
      }
    }

    /** Takes an erased entity out of the counts. */
    public void forget(String entityId, int shard) {
      counts.forEach(count -> count.forget(type, entityId, shard));
    }

    public void setHeld(int messages) {
      held.set(messages);
    }

    public void persisted(int events, long nanos) {
      tell(listener -> listener.persisted(type, events, nanos));
    }

    public void persistFailed() {
      tell(listener -> listener.persistFailed(type));
    }

    public void delivered(int messages, long waitedNanos) {
      tell(listener -> listener.delivered(type, messages, waitedNanos));
    }

    public void dropped() {
      tell(listener -> listener.dropped(type));
    }

    public void askAnswered(long nanos) {
      tell(listener -> listener.askAnswered(type, nanos));
    }

    public void askTimedOut() {
      tell(listener -> listener.askTimedOut(type));
    }

    public void askRefused() {
      tell(listener -> listener.askRefused(type));
    }
  }
}
