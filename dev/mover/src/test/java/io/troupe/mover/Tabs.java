package io.troupe.mover;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.RuntimePluginConfig;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import scala.Option;

/**
 * Persistent actors whose code chooses and configures their plugins. The state joins the events.
 *
 * @param journal empty for the default plugin, as is {@code snapshots}
 */
record Tabs(String journal, String snapshots, Config config) {
  static final Tabs DEFAULT = new Tabs("", "", ConfigFactory.empty());

  /** Reads each event in capitals. */
  public static final class Loud implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      return EventSeq.single(((String) event).toUpperCase(Locale.ROOT));
    }
  }

  record Add(String event, CompletableFuture<String> state) {}

  /** Returns the state that a typed actor recovers, or the message of its failure. */
  String recover(ShopNode node, String id) {
    CompletableFuture<String> recovered = new CompletableFuture<>();
    ActorRef<Add> actor = node.kit().spawn(typed(id, recovered));
    String state = LedgerNode.await(recovered);
    node.kit().stop(actor, LedgerNode.TIMEOUT);
    return state;
  }

  /** Does the same with a classic actor. */
  String recoverClassic(ShopNode node, String id) {
    CompletableFuture<String> recovered = new CompletableFuture<>();
    node.kit()
        .spawn(
            Behaviors.setup(context -> {
              Adapter.actorOf(
                  context, Props.create(Classic.class, () -> new Classic(this, id, recovered)));
              return Behaviors.empty();
            }));
    return LedgerNode.await(recovered);
  }

  /** Persists an event. The event "saved" is followed by a snapshot. */
  void add(ShopNode node, String id, String event) {
    ActorRef<Add> actor = node.kit().spawn(typed(id, new CompletableFuture<>()));
    for (String each : new String[] {event, ""}) {
      Add add = new Add(each, new CompletableFuture<>());
      actor.tell(add);
      LedgerNode.await(add.state());
    }
    node.kit().stop(actor, LedgerNode.TIMEOUT);
  }

  Behavior<Add> typed(String id, CompletableFuture<String> recovered) {
    return new EventSourcedBehavior<Add, String, String>(PersistenceId.ofUniqueId(id)) {
      @Override
      public String journalPluginId() {
        return journal;
      }

      @Override
      public String snapshotPluginId() {
        return snapshots;
      }

      @Override
      public Optional<Config> journalPluginConfig() {
        return Optional.of(config);
      }

      @Override
      public Optional<Config> snapshotPluginConfig() {
        return Optional.of(config);
      }

      @Override
      public String emptyState() {
        return "";
      }

      @Override
      public CommandHandler<Add, String, String> commandHandler() {
        return (_, add) ->
            (add.event().isEmpty() ? Effect().none() : Effect().persist(add.event()))
                .thenRun((String state) -> add.state().complete(state));
      }

      @Override
      public EventHandler<String, String> eventHandler() {
        return String::concat;
      }

      @Override
      public boolean shouldSnapshot(String state, String event, long sequenceNr) {
        return event.equals("saved");
      }

      @Override
      public SignalHandler<String> signalHandler() {
        return newSignalHandlerBuilder()
            .onSignal(RecoveryCompleted.instance(), recovered::complete)
            .onSignal(
                RecoveryFailed.class,
                (_, failed) -> recovered.complete(failed.failure().getMessage()))
            .build();
      }
    };
  }

  private static final class Classic extends AbstractPersistentActor
      implements RuntimePluginConfig {
    private final Tabs plugins;
    private final String id;
    private final CompletableFuture<String> recovered;
    private String state = "";

    Classic(Tabs plugins, String id, CompletableFuture<String> recovered) {
      this.plugins = plugins;
      this.id = id;
      this.recovered = recovered;
      super(); // asks for the plugins
    }

    @Override
    public String persistenceId() {
      return id;
    }

    @Override
    public String journalPluginId() {
      return plugins.journal();
    }

    @Override
    public String snapshotPluginId() {
      return plugins.snapshots();
    }

    @Override
    public Config journalPluginConfig() {
      return plugins.config();
    }

    @Override
    public Config snapshotPluginConfig() {
      return plugins.config();
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder()
          .match(String.class, event -> state += event)
          .match(
              org.apache.pekko.persistence.RecoveryCompleted.class, _ -> recovered.complete(state))
          .build();
    }

    @Override
    public void onRecoveryFailure(Throwable cause, Option<Object> event) {
      recovered.complete(cause.getMessage());
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder().build();
    }
  }
}
