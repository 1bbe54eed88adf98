package io.troupe.sharding.recipes;

import static io.troupe.sharding.CommandComparison.byFingerprint;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import java.io.Serializable;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** Users whose names are unique. Each name is an entity, which knows whether it is taken. */
final class Names {
  static final EntityTypeKey<TakeName> USER = EntityTypeKey.create(TakeName.class, "User");
  private static final EntityTypeKey<Command> NAME = EntityTypeKey.create(Command.class, "Name");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  sealed interface Command extends Serializable {}

  record Claim(String user, ActorRef<Boolean> replyTo) implements Command {}

  record Free() implements Command {}

  sealed interface Event extends Serializable {}

  record Claimed(String user) implements Event {}

  record Freed() implements Event {}

  record TakeName(String name) implements Serializable {}

  /** The old name is empty for a new user. */
  record Renamed(String old, String name) implements Serializable {}

  private final ReplicatedSharding sharding;

  Names(ActorSystem<?> system) {
    sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(NAME, it -> new Name(it.getEntityId())),
        DurableEffects.ofEvents(NAME, Event.class, Boolean.class)
            .on(
                Claimed.class,
                (isTaken, e, out) -> out.send(USER, e.user(), new TakeName(out.entityId()))));
    sharding.init(
        Entity.of(USER, it -> new User(it.getEntityId())),
        DurableEffects.ofEvents(USER, Renamed.class, String.class)
            .on(
                Renamed.class,
                (name, e, out) -> {
                  if (!e.old().isEmpty()) {
                    out.send(NAME, e.old(), new Free());
                  }
                }));
  }

  CompletionStage<Boolean> claim(String key, String user, String name) {
    return sharding
        .entityRefOnce(NAME, name.toLowerCase(Locale.ROOT), key, byFingerprint(user))
        .ask(replyTo -> new Claim(user, replyTo), TIMEOUT);
  }

  private static final class Name extends EventSourcedBehavior<Command, Event, Boolean> {
    private Name(String name) {
      super(PersistenceId.of(NAME.name(), name));
    }

    @Override
    public Boolean emptyState() {
      return false;
    }

    @Override
    public CommandHandler<Command, Event, Boolean> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(Claim.class, this::onClaim)
          .onCommand(Free.class, it -> Effect().persist(new Freed()))
          .build();
    }

    private Effect<Event, Boolean> onClaim(Boolean isTaken, Claim claim) {
      return isTaken
          ? Effect().reply(claim.replyTo(), false)
          : Effect().persist(new Claimed(claim.user())).thenReply(claim.replyTo(), now -> true);
    }

    @Override
    public EventHandler<Boolean, Event> eventHandler() {
      return (isTaken, event) -> event instanceof Claimed;
    }
  }

  private static final class User extends EventSourcedBehavior<TakeName, Renamed, String> {
    private User(String id) {
      super(PersistenceId.of(USER.name(), id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<TakeName, Renamed, String> commandHandler() {
      return (old, take) -> Effect().persist(new Renamed(old, take.name()));
    }

    @Override
    public EventHandler<String, Renamed> eventHandler() {
      return (old, renamed) -> renamed.name();
    }
  }
}
