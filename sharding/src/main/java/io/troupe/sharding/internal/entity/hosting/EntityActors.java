package io.troupe.sharding.internal.entity.hosting;

import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.internal.PoisonPill;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.jspecify.annotations.Nullable;

/**
 * The entities of one type in one shard that are in memory. An entity that is asked to stop gets no
 * more messages: they wait for its next life. Belongs to the {@link HostActor}.
 *
 * @param <M> the entities' messages
 */
final class EntityActors<M> {
  private static final class Running<M> {
    private final ActorRef<M> actor;
    private final ArrayDeque<ToHost> next = new ArrayDeque<>();
    private long usedNanos;
    private boolean isStopping;

    private Running(ActorRef<M> actor, long nowNanos) {
      this.actor = actor;
      this.usedNanos = nowNanos;
    }
  }

  /** The ways in which an entity goes on when its actor has ended. */
  enum Ending {
    /** It has begun its next life, as messages waited for that. */
    GOES_ON,
    PASSIVATED,
    STOPPED_BY_ITSELF
  }

  private final Entity<M, ?> type;
  private final Function<String, ActorRef<M>> start;
  private final LongSupplier clock;
  private final int mostWaiting;

  private final EntityLimit limit;
  private final Map<String, Running<M>> entities = new LinkedHashMap<>();

  /** Messages for the next lives of entities that are stopping. */
  private int waiting;

  /**
   * @param start starts the actor of an entity
   * @param mostWaiting messages for next lives at most
   */
  EntityActors(
      Entity<M, ?> type,
      Function<String, ActorRef<M>> start,
      LongSupplier clock,
      int mostWaiting,
      EntityLimit limit) {
    this.type = type;
    this.start = start;
    this.clock = clock;
    this.mostWaiting = mostWaiting;
    this.limit = limit;
  }

  Set<String> ids() {
    return entities.keySet();
  }

  /** Starts an entity, unless it runs. */
  void start(String entityId) {
    running(entityId);
  }

  private Running<M> running(String entityId) {
    return entities.computeIfAbsent(
        entityId, id -> new Running<>(start.apply(id), clock.getAsLong()));
  }

  /** Gives an entity a message, and starts it if need be. Returns false if there is no room. */
  boolean deliver(ToHost sent) {
    String entityId = sent.message().entityId();
    Running<M> entity = running(entityId);
    entity.usedNanos = clock.getAsLong();
    if (!entity.isStopping) {
      @SuppressWarnings("unchecked") // the type's own references and extractor made it
      M content = (M) sent.message().content();
      entity.actor.tell(content);
      limit.used(entityId);
    } else if (waiting < mostWaiting) {
      entity.next.add(sent);
      waiting++;
    } else {
      return false;
    }
    return true;
  }

  /** Asks an entity to stop, if it runs. */
  void stop(String entityId) {
    Running<M> entity = entities.get(entityId);
    if (entity != null) {
      stop(entity);
    }
  }

  /**
   * Without a stop message of its own, an entity gets the signal that Cluster Sharding sends: a
   * persistent actor then answers all that it has begun, or has stashed, before it stops.
   */
  private void stop(Running<M> entity) {
    if (!entity.isStopping) {
      entity.isStopping = true;
      type.stopMessage()
          .ifPresentOrElse(
              entity.actor::tell,
              () -> entity.actor.<Object>unsafeUpcast().tell(PoisonPill.instance()));
    }
  }

  /** The actor of an entity has ended. */
  Ending ended(String entityId) {
    @Nullable Running<M> entity = entities.remove(entityId);
    if (entity == null) {
      throw new IllegalStateException("entity " + entityId + " has ended, and did not run");
    }
    limit.ended(entityId);
    waiting -= entity.next.size();
    if (!entity.next.isEmpty()) {
      entity.next.forEach(this::deliver);
      makeRoom();
      return Ending.GOES_ON;
    }
    return entity.isStopping ? Ending.PASSIVATED : Ending.STOPPED_BY_ITSELF;
  }

  /** So many may be awake; others make room. */
  void limit(int most) {
    limit.set(most);
    makeRoom();
  }

  /** Asks those to stop that are beyond the limit. */
  void makeRoom() {
    limit.takeSurplus().forEach(this::stop);
  }

  /** Asks those to stop that had no message since then. */
  void stopIdle(long sinceNanos) {
    entities.values().stream()
        .filter(entity -> entity.usedNanos - sinceNanos < 0)
        .forEach(this::stop);
  }

  /** Asks all to stop. Returns the messages that waited for next lives. */
  List<ToHost> stopAll() {
    List<ToHost> undelivered = new ArrayList<>();
    for (Running<M> entity : entities.values()) {
      undelivered.addAll(entity.next);
      entity.next.clear();
      stop(entity);
    }
    waiting = 0;
    return undelivered;
  }

  Collection<ActorRef<M>> actors() {
    return entities.values().stream().map(entity -> entity.actor).toList();
  }
}
