package io.troupe.simulator.actors;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.ReplicatedSharding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * Entities that store their commands as events. The first word of a command may ask for more:
 *
 * <ul>
 *   <li>{@code send ID COMMAND} and {@code timer MILLIS COMMAND} make a send and a timer, and may
 *       be repeated;
 *   <li>{@code timers MILLIS,MILLIS...} sets several timers, and {@code spread COUNT PREFIX} sends
 *       to so many receivers, in one write;
 *   <li>{@code slow} makes the entity busy for a while, and is stashed while it is busy;
 *   <li>{@code slower} does the same for much longer;
 *   <li>{@code gated} is stashed until the entity has stored {@code open};
 *   <li>{@code unhandled} is never handled.
 * </ul>
 */
final class Tallies {
  static final Duration BUSY = Duration.ofMillis(20);
  static final String WITH_SMALL_STASH = "small";

  private final EntityTypeKey<String> type;
  private final Map<String, List<String>> stored = new HashMap<>();
  private final Map<String, Integer> starts = new HashMap<>();

  Tallies(String typeName) {
    this.type = EntityTypeKey.create(String.class, typeName);
  }

  void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system)
        .init(
            Entity.of(type, it -> Behaviors.setup(context -> new Tally(context, it.getEntityId()))),
            DurableEffects.ofEvents(type, String.class, Object.class)
                .on(String.class, (state, event, out) -> follow(event, out)));
  }

  private void follow(String event, Outbox<String> out) {
    String[] words = event.split(" ", 3);
    if (words[0].equals("send")) {
      out.send(type, words[1], words[2]);
    } else if (words[0].equals("timer")) {
      out.schedule(words[2], Duration.ofMillis(Long.parseLong(words[1])), words[2]);
    } else if (words[0].equals("timers")) {
      for (String millis : words[1].split(",", -1)) {
        out.schedule(millis, Duration.ofMillis(Long.parseLong(millis)), "ring " + millis);
      }
    } else if (words[0].equals("spread")) {
      for (int i = 0; i < Integer.parseInt(words[1]); i++) {
        out.send(type, words[2] + i, "from " + out.entityId());
      }
    }
  }

  void tell(ActorSystem<?> from, String id, String command) {
    ReplicatedSharding.get(from).entityRefFor(type, id).tell(command);
  }

  /** Returns the events that an entity had after its last write or command. */
  List<String> eventsOf(String id) {
    return stored.getOrDefault(id, List.of());
  }

  /** Returns the events of all entities together. */
  int events() {
    return stored.values().stream().mapToInt(List::size).sum();
  }

  /** Returns how often an entity was started. */
  int startsOf(String id) {
    return starts.getOrDefault(id, 0);
  }

  private final class Tally extends EventSourcedBehavior<String, String, List<String>> {
    private final ActorContext<String> context;
    private final String id;
    private boolean isBusy;

    private Tally(ActorContext<String> context, String id) {
      super(PersistenceId.of(type.name(), id));
      this.context = context;
      this.id = id;
      starts.merge(id, 1, Integer::sum);
    }

    @Override
    public Optional<Integer> stashCapacity() {
      return id.equals(WITH_SMALL_STASH) ? Optional.of(50) : Optional.empty();
    }

    @Override
    public List<String> emptyState() {
      return List.of();
    }

    @Override
    public CommandHandler<String, String, List<String>> commandHandler() {
      return this::onCommand;
    }

    private Effect<String, List<String>> onCommand(List<String> events, String command) {
      stored.put(id, events);
      if (command.equals("rested")) {
        isBusy = false;
        return Effect().none().thenUnstashAll();
      } else if ((command.startsWith("send") || command.startsWith("timer"))
          && events.contains(command)) {
        return Effect().none();
      } else if (command.startsWith("unhandled")) {
        return Effect().unhandled();
      } else if ((command.startsWith("slow") && isBusy)
          || (command.startsWith("gated") && !events.contains("open"))) {
        return Effect().stash();
      }
      var effect = Effect().persist(command).thenRun((List<String> now) -> onStored(now, command));
      return command.equals("open") ? effect.thenUnstashAll() : effect;
    }

    private void onStored(List<String> events, String command) {
      stored.put(id, events);
      if (command.startsWith("slow")) {
        isBusy = true;
        Duration busy = command.startsWith("slower") ? BUSY.multipliedBy(30) : BUSY;
        context.scheduleOnce(busy, context.getSelf(), "rested");
      }
    }

    @Override
    public EventHandler<List<String>, String> eventHandler() {
      return (events, event) -> {
        List<String> longer = new ArrayList<>(events);
        longer.add(event);
        return longer;
      };
    }
  }
}
