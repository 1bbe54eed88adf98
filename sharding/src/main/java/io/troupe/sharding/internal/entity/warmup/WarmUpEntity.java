package io.troupe.sharding.internal.entity.warmup;

import com.typesafe.config.Config;
import io.troupe.sharding.internal.base.pekko.JavaReplies;
import io.troupe.sharding.internal.base.pekko.UnpublishedEvents;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/**
 * Counts its commands in a {@link WarmUpStore}. A command is the reference that gets the reply, so
 * that Pekko has a serializer for all that this entity takes and stores.
 */
public final class WarmUpEntity extends EventSourcedBehavior<ActorRef<Object>, String, Integer> {
  private static final int EVENTS_BETWEEN_SNAPSHOTS = 5;

  private final WarmUpStore store;

  private WarmUpEntity(PersistenceId id, WarmUpStore store) {
    super(id);
    this.store = store;
  }

  public static Behavior<ActorRef<Object>> create(String type, String entityId, WarmUpStore store) {
    return UnpublishedEvents.of(new WarmUpEntity(PersistenceId.of(type, entityId), store));
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<ActorRef<Object>, String, Integer> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onAnyCommand(
            replyTo -> JavaReplies.thenReplyWithState(Effect().persist("event"), replyTo));
  }

  @Override
  public EventHandler<Integer, String> eventHandler() {
    return newEventHandlerBuilder()
        .forAnyState()
        .onEvent(String.class, (count, event) -> count + 1)
        .build();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(EVENTS_BETWEEN_SNAPSHOTS, 1);
  }

  @Override
  public String journalPluginId() {
    return store.journalId();
  }

  @Override
  public String snapshotPluginId() {
    return store.snapshotStoreId();
  }

  @Override
  public Optional<Config> journalPluginConfig() {
    return Optional.of(store.config());
  }

  @Override
  public Optional<Config> snapshotPluginConfig() {
    return Optional.of(store.config());
  }
}
