package io.troupe.sharding;

import io.troupe.rig.samples.Notebook;
import io.troupe.rig.samples.Notebook.Write;
import java.io.InvalidObjectException;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/** Entities that keep their lines. A test can give each id a later release of its own. */
final class Diaries {
  static final EntityTypeKey<Write> TYPE = EntityTypeKey.create(Write.class, "diary");

  /** Has the same behavior, for a test that needs all entities of a type. */
  static final EntityTypeKey<Write> SEARCHED = EntityTypeKey.create(Write.class, "searched");

  /** Stops the entity, and is not stored. */
  static final String STOP = "stop";

  /** How often the class of each id's state was renamed. Deserialization reads it. */
  private static final Map<String, Integer> RENAMES = new ConcurrentHashMap<>();

  final Set<String> ignoringSnapshots = ConcurrentHashMap.newKeySet();

  /** The ids whose event handler no longer accepts the line "!". */
  final Set<String> strict = ConcurrentHashMap.newKeySet();

  /** The ids whose event handler has a bug: it adds each line in capitals. */
  final Set<String> shouting = ConcurrentHashMap.newKeySet();

  final Map<String, Integer> recoveries = new ConcurrentHashMap<>();

  /** Runs whenever the behavior of an id is created, for its actor or for a trial. */
  final Map<String, Runnable> onCreation = new ConcurrentHashMap<>();

  /** For an id with "adapted", the adapter fails in place of the serializer. */
  private record Saved(String id, int renames, String state) implements Serializable {
    Object readResolve() throws InvalidObjectException {
      if (isOutdated() && !id.contains("adapted")) {
        throw new InvalidObjectException("its class was renamed");
      }
      return this;
    }

    boolean isOutdated() {
      return renames != RENAMES.getOrDefault(id, 0);
    }
  }

  void renameState(String id) {
    RENAMES.merge(id, 1, Integer::sum);
  }

  void init(ActorSystem<?> system) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(Entity.of(SEARCHED, it -> new Diary(SEARCHED, it.getEntityId())));
    sharding.init(
        Entity.of(TYPE, it -> new Diary(TYPE, it.getEntityId())),
        DurableEffects.ofEvents(TYPE, String.class, String.class)
            .on(
                String.class,
                (state, line, out) -> {
                  String[] words = line.split(" ", -1);
                  Write note = new Write("noted", system.ignoreRef());
                  switch (words[0]) {
                    case "set" -> out.schedule(words[1], Duration.parse(words[2]), note);
                    case "cancel" -> out.cancel(words[1]);
                    case "send" ->
                        out.send(EntityTypeKey.create(Write.class, words[1]), words[2], note);
                    default -> {}
                  }
                }));
  }

  /** Saves a snapshot only after the line "s". */
  private final class Diary extends Notebook {
    private final String id;

    private Diary(EntityTypeKey<Write> type, String id) {
      super(type.name() + "|" + id);
      this.id = id;
      onCreation.getOrDefault(id, () -> {}).run();
    }

    @Override
    public CommandHandler<Write, String, String> commandHandler() {
      return (state, write) ->
          write.lines().equals(List.of(STOP))
              ? Effect().stop()
              : super.commandHandler().apply(state, write);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, line) -> {
        if (line.equals("!") && strict.contains(id)) {
          throw new IllegalStateException("unknown currency");
        }
        return state + (shouting.contains(id) ? line.toUpperCase(Locale.ROOT) : line);
      };
    }

    @Override
    public boolean shouldSnapshot(String state, String line, long sequenceNr) {
      return line.equals("s");
    }

    @Override
    public Recovery recovery() {
      return Recovery.withSnapshotSelectionCriteria(
          ignoringSnapshots.contains(id)
              ? SnapshotSelectionCriteria.none()
              : SnapshotSelectionCriteria.latest());
    }

    @Override
    public SnapshotAdapter<String> snapshotAdapter() {
      return new SnapshotAdapter<>() {
        @Override
        public Object toJournal(String state) {
          return new Saved(id, RENAMES.getOrDefault(id, 0), state);
        }

        @Override
        public String fromJournal(Object stored) {
          if (((Saved) stored).isOutdated()) {
            throw new IllegalStateException("its class was renamed");
          }
          return ((Saved) stored).state();
        }
      };
    }

    @Override
    public SignalHandler<String> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), state -> recoveries.merge(id, 1, Integer::sum))
          .build();
    }
  }
}
