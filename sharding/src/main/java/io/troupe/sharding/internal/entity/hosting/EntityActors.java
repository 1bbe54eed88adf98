package io.troupe.sharding.internal.entity.hosting;

import io.troupe.persistence.Printable;
import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.sharding.internal.base.pekko.EntityLimit;
import io.troupe.sharding.internal.entity.routing.EntityMessage;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.jspecify.annotations.Nullable;

/**
 * The active entities of one type in one shard: delivers their messages and passivates them. An
 * entity that was sent its stop message gets no more messages; they wait for its next incarnation.
 * Belongs to the {@link HostActor}.
 */
final class EntityActors {
  private static final class Active {
    private final String id;
    private final ActorRef actor;
    private long usedNanos;

    /** The shard that a classic extractor has named in the first message. */
    private @Nullable String shardId;

    /** The messages for the next incarnation, once this one was sent its stop message. */
    private @Nullable List<ToHost> buffer;

    private boolean isErased;
    private boolean isMended;

    /** Whether it is stopped to recover again, although it was not being passivated. */
    private boolean isInterrupted;

    private Active(String id, ActorRef actor, long nowNanos) {
      this.id = id;
      this.actor = actor;
      this.usedNanos = nowNanos;
    }
  }

  /** The ways in which the actor of an entity ends. */
  enum Ending {
    /** The next incarnation has started, as messages waited for it. */
    RESTARTED,
    PASSIVATED,
    STOPPED_BY_ITSELF
  }

  private final EntityType type;
  private final ActorRef host;
  private final StoppingEntities stopping;
  private final Function<String, ActorRef> spawn;
  private final Function<ToHost, Optional<Object>> envelopes;
  private final LongSupplier clock;
  private final int maxBuffered;
  private final EntityLimit limit;
  private final Map<String, Active> entities = new LinkedHashMap<>();
  private int buffered;

  /**
   * @param host the sender of {@code StartEntityAck}
   * @param spawn starts the actor of an entity
   * @param envelopes gives what an entity gets for a command with a key, if anything
   * @param maxBuffered messages for the next incarnations of all entities
   */
  EntityActors(
      EntityType type,
      ActorRef host,
      StoppingEntities stopping,
      Function<String, ActorRef> spawn,
      Function<ToHost, Optional<Object>> envelopes,
      LongSupplier clock,
      int maxBuffered) {
    this.type = type;
    this.host = host;
    this.stopping = stopping;
    this.spawn = spawn;
    this.envelopes = envelopes;
    this.clock = clock;
    this.maxBuffered = maxBuffered;
    this.limit = new EntityLimit(type.settings());
  }

  Set<String> ids() {
    return entities.keySet();
  }

  /** Starts an entity, unless it is active. */
  void start(String entityId) {
    active(entityId);
  }

  private Active active(String entityId) {
    Active entity = entities.get(entityId);
    if (entity == null) {
      entity = new Active(entityId, spawn.apply(entityId), clock.getAsLong());
      entities.put(entityId, entity);
    }
    return entity;
  }

  /** Returns whether a message names another shard than the earlier messages of its entity. */
  boolean namesOtherShard(ToHost sent) {
    if (sent.shardId() == null) {
      return false;
    }
    Active entity = entities.get(sent.message().entityId());
    return entity != null && entity.shardId != null && !entity.shardId.equals(sent.shardId());
  }

  /**
   * Gives an entity a message, and starts it if need be, both in the message's trace. Returns false
   * if the buffer is full.
   */
  boolean deliver(ToHost sent) {
    Trace.Scope scope = sent.message().trace().enter();
    try {
      return tellOrBuffer(sent);
    } finally {
      scope.close();
    }
  }

  private boolean tellOrBuffer(ToHost sent) {
    EntityMessage message = sent.message();
    Active entity = active(message.entityId());
    if (entity.shardId == null) {
      entity.shardId = sent.shardId();
    }
    if (entity.buffer != null) {
      if (buffered >= maxBuffered) {
        return false;
      }
      entity.buffer.add(sent);
      buffered++;
      return true;
    }
    entity.usedNanos = clock.getAsLong();
    limit.used(message.entityId());
    ActorRef sender = message.sender();
    switch (message.content()) {
      case Keyed _ ->
          envelopes
              .apply(sent)
              .ifPresent(envelope -> entity.actor.tell(envelope, ActorRef.noSender()));
      case ShardRegion.StartEntity _ -> {
        if (sender != null) {
          String shard = String.valueOf(sent.origin().shard());
          sender.tell(new ShardRegion.StartEntityAck(message.entityId(), shard), host);
        }
      }
      case Object content -> entity.actor.tell(content, sender);
    }
    return true;
  }

  /** Passivates an entity at its own wish. Does nothing if {@code actor} is not its actor. */
  void passivate(String entityId, ActorRef actor, Object stopMessage) {
    Active entity = entities.get(entityId);
    if (entity != null && entity.actor.equals(actor)) {
      passivate(entity, stopMessage);
    }
  }

  private void passivate(@Nullable Active entity, Object stopMessage) {
    if (entity != null && entity.buffer == null) {
      entity.buffer = new ArrayList<>();
      stopping.begin(entity.id, entity.actor, stopMessage);
    }
  }

  /** Passivates an entity so that it recovers again. It stays remembered. */
  void renew(String entityId) {
    Active entity = entities.get(entityId);
    if (entity != null && entity.buffer == null) {
      entity.isInterrupted = true;
      passivate(entity, type.stopMessage());
    }
  }

  /** Stops an entity whose data is erased, without its stop message. */
  void stopErased(String entityId, Consumer<ActorRef> stop) {
    Active entity = entities.get(entityId);
    if (entity != null) {
      entity.buffer = Objects.requireNonNullElseGet(entity.buffer, ArrayList::new);
      entity.isErased = true;
      stop.accept(entity.actor);
    }
  }

  /** Stops an entity whose state is mended, without its stop message. It stays remembered. */
  void stopMended(String entityId, Consumer<ActorRef> stop) {
    Active entity = entities.get(entityId);
    if (entity != null) {
      entity.isMended = true;
      entity.isInterrupted |= entity.buffer == null;
      entity.buffer = Objects.requireNonNullElseGet(entity.buffer, ArrayList::new);
      stop.accept(entity.actor);
    }
  }

  /** Returns whether an entity is being stopped because its data is erased. */
  boolean isErased(String entityId) {
    Active entity = entities.get(entityId);
    return entity != null && entity.isErased;
  }

  /** Returns whether an entity is being stopped because its data is erased or mended. */
  boolean isOutdated(String entityId) {
    Active entity = entities.get(entityId);
    return entity != null && (entity.isErased || entity.isMended);
  }

  /** Returns whether an entity was sent its stop message, or is being stopped without one. */
  boolean isStopping(String entityId) {
    Active entity = entities.get(entityId);
    return entity != null && entity.buffer != null;
  }

  /** Stops an entity at once, if it was sent its stop message. */
  void stopIfPassivating(String entityId, Consumer<ActorRef> stop) {
    Active entity = entities.get(entityId);
    if (entity != null && entity.buffer != null) {
      stop.accept(entity.actor);
    }
  }

  /** Sets the limit of active entities and passivates the excess. */
  void setLimit(int entities) {
    limit.set(entities);
    passivateExcess();
  }

  /** Passivates the entities that are beyond the limit. */
  void passivateExcess() {
    for (String entityId : limit.takeExcess()) {
      passivate(entities.get(entityId), type.stopMessage());
    }
  }

  /** Passivates the entities that had no message since then. */
  void passivateIdle(long sinceNanos) {
    entities.values().stream()
        .filter(entity -> entity.usedNanos - sinceNanos < 0)
        .forEach(entity -> passivate(entity, type.stopMessage()));
  }

  /** Sends all entities their stop message. Returns the messages that were buffered. */
  List<ToHost> passivateAll() {
    List<ToHost> undelivered = new ArrayList<>();
    for (Active entity : entities.values()) {
      if (entity.buffer != null) {
        undelivered.addAll(entity.buffer);
        entity.buffer.clear();
      }
      passivate(entity, type.stopMessage());
    }
    buffered = 0;
    return undelivered;
  }

  /** Returns the messages that wait for an entity's next incarnation, and forgets them. */
  List<ToHost> takeBuffer(String entityId) {
    Active entity = entities.get(entityId);
    if (entity == null || entity.buffer == null) {
      return List.of();
    }
    List<ToHost> messages = entity.buffer;
    entity.buffer = new ArrayList<>();
    buffered -= messages.size();
    return messages;
  }

  /** Notes that the actor of an entity has terminated. */
  Ending terminated(String entityId) {
    Active entity = entities.remove(entityId);
    if (entity == null) {
      throw new IllegalStateException(
          "entity " + Printable.of(entityId) + " has terminated but was not active");
    }
    limit.terminated(entityId);
    stopping.ended(entityId);
    if (entity.buffer == null) {
      return Ending.STOPPED_BY_ITSELF;
    } else if (entity.buffer.isEmpty()) {
      return entity.isInterrupted && !entity.isErased
          ? Ending.STOPPED_BY_ITSELF
          : Ending.PASSIVATED;
    }
    buffered -= entity.buffer.size();
    entity.buffer.forEach(this::deliver);
    passivateExcess();
    return Ending.RESTARTED;
  }
}
