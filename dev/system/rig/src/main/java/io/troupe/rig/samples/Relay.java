package io.troupe.rig.samples;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.ReplicatedSharding;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * An entity that stores each command as an event. "send,TYPE,ID,TEXT" also sends a text, and
 * "timer,NAME,SECONDS,TEXT" sets a timer. It stashes "held" until it has got "open".
 */
public final class Relay extends EventSourcedBehavior<String, String, Boolean> {
  public static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Relay");

  private Relay(String type, String id) {
    super(PersistenceId.of(type, id));
  }

  public static void start(ActorSystem<?> system, String name) {
    EntityTypeKey<String> type = EntityTypeKey.create(String.class, name);
    ReplicatedSharding.get(system)
        .init(
            Entity.of(type, entity -> new Relay(name, entity.getEntityId())),
            DurableEffects.ofEvents(type, String.class, Boolean.class)
                .on(String.class, (isOpen, event, out) -> follow(event.split(",", 4), out)));
  }

  private static void follow(String[] words, Outbox<String> out) {
    if (words[0].equals("send")) {
      out.send(EntityTypeKey.create(String.class, words[1]), words[2], words[3]);
    } else if (words[0].equals("timer")) {
      out.schedule(words[1], Duration.ofSeconds(Long.parseLong(words[2])), words[3]);
    }
  }

  @Override
  public Boolean emptyState() {
    return false;
  }

  @Override
  public CommandHandler<String, String, Boolean> commandHandler() {
    return (isOpen, command) -> {
      if (command.equals("open")) {
        return Effect().persist(command).thenUnstashAll();
      }
      return command.equals("held") && !isOpen ? Effect().stash() : Effect().persist(command);
    };
  }

  @Override
  public EventHandler<Boolean, String> eventHandler() {
    return (isOpen, event) -> isOpen || event.equals("open");
  }
}
