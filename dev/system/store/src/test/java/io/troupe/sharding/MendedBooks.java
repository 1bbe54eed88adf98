package io.troupe.sharding;

import io.troupe.rig.samples.Notebook;
import io.troupe.rig.samples.Notebook.Write;
import io.troupe.testkit.multijvm.Waiting;
import java.io.Serializable;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** Entities of each kind that keep their lines, with a bug that can be switched on for an id. */
final class MendedBooks {
  static final View<String> VIEW = View.of("books", String.class);
  static final EntityTypeKey<Write> EVENTS = EntityTypeKey.create(Write.class, "account");
  static final EntityTypeKey<Write> STATES = EntityTypeKey.create(Write.class, "page");
  static final String CLASSIC = "classic";

  /** The ids whose event handler makes capitals, and accepts the event "!". */
  final Set<String> withBug = ConcurrentHashMap.newKeySet();

  final Map<String, Integer> recoveries = new ConcurrentHashMap<>();

  /** Holds back the snapshots with capitals of the id "late". */
  final CompletableFuture<Boolean> lateSnapshot = new CompletableFuture<>();

  private record HeldBack(String state, CompletableFuture<Boolean> until) implements Serializable {
    Object writeReplace() {
      Waiting.get(until);
      return state;
    }
  }

  void init(ActorSystem<?> system) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(Entity.of(EVENTS, it -> new Book(it.getEntityId())), withView(EVENTS));
    sharding.init(Entity.of(STATES, it -> new Sheet(it.getEntityId())), withView(STATES));
    ClassicReplicatedSharding.get(system.classicSystem())
        .start(
            CLASSIC,
            Props.create(Classic.class, Classic::new),
            ClusterShardingSettings.create(system.classicSystem()),
            new ShardRegion.HashCodeMessageExtractor(1) {
              @Override
              public String entityId(Object message) {
                return "one";
              }
            });
  }

  private static DurableEffects<Write, ?, ?> withView(EntityTypeKey<Write> type) {
    if (type.equals(STATES)) {
      return DurableEffects.none(type)
          .view(VIEW, (state, rows) -> rows.put(ViewKey.of("all"), (String) state));
    }
    return DurableEffects.ofEvents(type, String.class, String.class)
        .on(
            String.class,
            (state, line, out) -> {
              if (line.equals("@")) {
                out.send(EntityTypeKey.create(String.class, "absent"), "x", line);
              }
            })
        .view(VIEW, (state, rows) -> rows.put(ViewKey.of("all"), state));
  }

  /** Has a snapshot at every second event. Its id chooses further traits. */
  private final class Book extends Notebook {
    private final String id;

    private Book(String id) {
      super(EVENTS.name() + "|" + id);
      this.id = id;
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      boolean hasBug = withBug.contains(id);
      return (state, line) -> {
        if (line.equals("!") && !hasBug) {
          throw new IllegalStateException("unknown currency");
        }
        return state + (hasBug ? line.toUpperCase(Locale.ROOT) : line);
      };
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      var everySecond = RetentionCriteria.snapshotEvery(2, 1);
      return id.startsWith("short") ? everySecond.withDeleteEventsOnSnapshot() : everySecond;
    }

    @Override
    public Recovery recovery() {
      return Recovery.withSnapshotSelectionCriteria(
          id.equals("ignoring")
              ? SnapshotSelectionCriteria.none()
              : SnapshotSelectionCriteria.latest());
    }

    @Override
    public SnapshotAdapter<String> snapshotAdapter() {
      return new SnapshotAdapter<>() {
        @Override
        public Object toJournal(String state) {
          if (id.equals("late") && state.equals("AB")) {
            return new HeldBack("v2:AB", lateSnapshot);
          }
          return id.equals("unserializable") ? new Object() : "v2:" + state;
        }

        @Override
        public String fromJournal(Object stored) {
          return ((String) stored).substring("v2:".length());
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

  private static final class Sheet extends DurableStateBehavior<Write, String> {
    private Sheet(String id) {
      super(PersistenceId.of(STATES.name(), id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Write, String> commandHandler() {
      return (state, write) ->
          write.lines().isEmpty()
              ? Effect().reply(write.replyTo(), state)
              : Effect()
                  .persist(state + write.lines().get(0))
                  .thenReply(write.replyTo(), after -> after);
    }
  }

  /** Saves a wrong snapshot after each line. */
  private static final class Classic extends AbstractPersistentActor {
    private String state = "";

    @Override
    public String persistenceId() {
      return CLASSIC + "|one";
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder()
          .match(String.class, line -> state += line)
          .match(SnapshotOffer.class, offer -> state = (String) offer.snapshot())
          .build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .matchEquals("", read -> getSender().tell(state, getSelf()))
          .match(
              String.class,
              line ->
                  persist(
                      line,
                      stored -> {
                        state = "wrong";
                        saveSnapshot(state);
                      }))
          .build();
    }
  }
}
