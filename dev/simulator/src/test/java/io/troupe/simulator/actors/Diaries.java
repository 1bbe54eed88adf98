package io.troupe.simulator.actors;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/**
 * Entities for a {@link StoreWorld} whose state is all their texts, and outsiders with their ids.
 */
final class Diaries {
  static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Diary");
  static final View<String> VIEW = View.of("texts", String.class);

  /** The text that no diary can recover while {@link #isBroken}. */
  static final String BAD = "!";

  private static final Duration SETTLING = Duration.ofMillis(200);

  boolean isBroken;

  /** Whether the function of the view throws for a state that has {@link #BAD}. */
  boolean isViewBroken;

  private final StoreWorld world;
  private final List<String> stored = new ArrayList<>();
  private String shown = "";
  private int lastNumber;

  Diaries(StoreWorld world) {
    this.world = world;
  }

  /** Starts the type on all nodes. */
  Diaries start(boolean hasView) {
    for (int node = 0; node < world.all().size(); node++) {
      Entity<String, ?> entity =
          Entity.of(TYPE, it -> Behaviors.setup(actor -> new Diary(it.getEntityId(), actor)));
      if (hasView) {
        world
            .sharding(node)
            .init(
                entity,
                DurableEffects.ofEvents(TYPE, String.class, String.class)
                    .view(
                        VIEW,
                        (state, rows) -> {
                          if (isViewBroken && state.contains(BAD)) {
                            throw new IllegalStateException("this release has no row for it");
                          } else if (!state.isEmpty()) {
                            rows.put(ViewKey.of("all"), state);
                          }
                        }));
      } else {
        world.sharding(node).init(entity);
      }
    }
    world.pass(Duration.ofSeconds(3));
    return this;
  }

  /** Restarts all nodes as a release with the view. */
  void upgrade() {
    world.all().forEach(node -> node.crash(Loss.NOTHING));
    world.pass(Duration.ofSeconds(1));
    world.all().forEach(ActorNode::restart);
    start(true);
  }

  /**
   * Returns whether an entity has stored a text. "stop", "show", "child reads", "child deletes" and
   * "child saves" are orders.
   */
  boolean write(String id, String text) {
    stored.clear();
    world.sharding(0).entityRefFor(TYPE, id).tell(text);
    settle();
    return stored.contains(id);
  }

  private void settle() {
    world.runAll();
    world.pass(SETTLING);
  }

  /** Returns the values of the view's rows, by entity id. */
  Map<String, String> rows() {
    Map<String, String> rows = new TreeMap<>();
    world
        .get(Views.get(world.system(0)).read(VIEW.all()))
        .rows()
        .forEach(row -> rows.put(row.entityId(), row.value()));
    return rows;
  }

  /** Returns the state that an entity has in memory. */
  String stateOf(String id) {
    shown = "no answer";
    write(id, "show");
    return shown;
  }

  /** Returns the state that a plain actor on a node recovers. */
  String read(int node, String id) {
    return fromOutside(node, id, actor -> {});
  }

  /** Has a plain actor recover an entity's id and then act. Returns the state that it recovered. */
  String fromOutside(int node, String id, Consumer<Outsider> action) {
    CompletableFuture<String> state = new CompletableFuture<>();
    ActorRef actor = startOutsider(node, id, state, action);
    String recovered = world.get(state);
    settle();
    Adapter.toClassic(world.system(node)).stop(actor);
    return recovered;
  }

  /** Has a plain actor recover an entity's id. The result makes that actor persist a text. */
  Runnable readAndWriteLater(int node, String id, String text) {
    CompletableFuture<String> state = new CompletableFuture<>();
    Consumer<Outsider> writeSecondTime =
        new Consumer<>() {
          private boolean hasRead;

          @Override
          public void accept(Outsider outsider) {
            if (hasRead) {
              outsider.persist(text, written -> {});
            }
            hasRead = true;
          }
        };
    ActorRef actor = startOutsider(node, id, state, writeSecondTime);
    world.get(state);
    return () -> {
      actor.tell("act", ActorRef.noSender());
      settle();
    };
  }

  private ActorRef startOutsider(
      int node, String id, CompletableFuture<String> state, Consumer<Outsider> action) {
    return ((ExtendedActorSystem) Adapter.toClassic(world.system(node)))
        .systemActorOf(
            Props.create(Outsider.class, () -> new Outsider(id, state, action)),
            "outsider-" + ++lastNumber);
  }

  /** A classic actor with the persistence id of a diary. */
  static final class Outsider extends AbstractPersistentActor {
    private final String id;
    private final CompletableFuture<String> recovered;
    private final Consumer<Outsider> action;
    private String state = "";

    private Outsider(String id, CompletableFuture<String> recovered, Consumer<Outsider> action) {
      this.id = id;
      this.recovered = recovered;
      this.action = action;
    }

    @Override
    public String persistenceId() {
      return TYPE.name() + "|" + id;
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder()
          .match(SnapshotOffer.class, offer -> state = (String) offer.snapshot())
          .match(String.class, text -> state += text)
          .match(RecoveryCompleted.class, completed -> getSelf().tell("act", getSelf()))
          .build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .matchEquals(
              "act",
              act -> {
                recovered.complete(state);
                action.accept(this);
              })
          .matchAny(answerOfPlugin -> {})
          .build();
    }

    void deleteAll() {
      deleteSnapshots(SnapshotSelectionCriteria.latest());
      deleteMessages(Long.MAX_VALUE);
    }
  }

  private final class Diary extends EventSourcedBehavior<String, String, String> {
    private final String id;
    private final ActorContext<String> actor;

    private Diary(String id, ActorContext<String> actor) {
      super(PersistenceId.ofUniqueId(TYPE.name() + "|" + id));
      this.actor = actor;
      this.id = id;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, text) ->
          switch (text) {
            case "stop" -> Effect().stop();
            case "show" -> Effect().none().thenRun(() -> shown = state);
            case "child reads" -> Effect().none().thenRun(() -> startChild(child -> {}));
            case "child deletes" -> Effect().none().thenRun(() -> startChild(Outsider::deleteAll));
            case "child saves" ->
                Effect().none().thenRun(() -> startChild(child -> child.saveSnapshot("child")));
            default -> Effect().persist(text).thenRun(() -> stored.add(id));
          };
    }

    private void startChild(Consumer<Outsider> action) {
      Adapter.actorOf(
          actor,
          Props.create(Outsider.class, () -> new Outsider(id, new CompletableFuture<>(), action)));
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, text) -> {
        if (isBroken && text.equals(BAD)) {
          throw new IllegalStateException("this release cannot read the text");
        }
        return state + text;
      };
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(2, 1).withDeleteEventsOnSnapshot();
    }
  }
}
