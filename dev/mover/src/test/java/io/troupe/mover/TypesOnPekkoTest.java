package io.troupe.mover;

import static io.troupe.mover.LedgerNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A type that stays with Pekko's sharding must say where its data is. */
class TypesOnPekkoTest {
  private static final String RECOVERED = "recovered";
  private static final String JOURNAL = "jdbc-journal";
  private static final String SNAPSHOTS = "jdbc-snapshot-store";

  private final String url = BothStores.newDatabase(Optional.empty());

  @TempDir Path data;

  @Test
  void a_type_on_pekko_recovers_only_from_plugins_that_it_names() {
    String settings =
        """
        troupe.sharding.switch { replaces = nothing, on-pekko = [A, B, C, D, E, F], on-troupe = [G] }
        in-troupe = ${troupe.sharding.journal} { shares-data = on }
        """;
    try (ShopNode node = ShopNode.switched(url, data, settings)) {
      Shop.createTables(node.system());

      assertThat(recovery(node, "A", outcome -> new Events("", SNAPSHOTS, outcome)))
          .contains("troupe.sharding.switch.on-pekko", "journalPluginId", JOURNAL);
      assertThat(recovery(node, "B", outcome -> new State("", outcome)))
          .contains("durableStateStorePluginId", "jdbc-durable-state-store");
      assertThat(recovery(node, "C", outcome -> new Events(JOURNAL, SNAPSHOTS, outcome)))
          .isEqualTo(RECOVERED);
      assertThat(recovery(node, "D", outcome -> new State("jdbc-durable-state-store", outcome)))
          .isEqualTo(RECOVERED);
      assertThat(recovery(node, "E", outcome -> new Events("in-troupe", SNAPSHOTS, outcome)))
          .isEqualTo(RECOVERED);
      assertThat(recovery(node, "F", outcome -> new Events(JOURNAL, "", outcome)))
          .contains("snapshotPluginId", SNAPSHOTS);
      assertThat(recovery(node, "G", outcome -> new Events("", "", outcome))).isEqualTo(RECOVERED);
    }
  }

  /** Starts an entity, and returns {@link #RECOVERED} or why it has not. */
  private static String recovery(
      ShopNode node, String name, Function<CompletableFuture<String>, Behavior<String>> behavior) {
    CompletableFuture<String> outcome = new CompletableFuture<>();
    EntityTypeKey<String> type = EntityTypeKey.create(String.class, name);
    ClusterSharding sharding = ClusterSharding.get(node.system());
    sharding.init(Entity.of(type, context -> behavior.apply(outcome)));
    sharding.entityRefFor(type, "anna").tell("start");
    return await(outcome);
  }

  private static final class Events extends EventSourcedBehavior<String, String, String> {
    private final String journal;
    private final String snapshots;
    private final CompletableFuture<String> outcome;

    Events(String journal, String snapshots, CompletableFuture<String> outcome) {
      super(PersistenceId.ofUniqueId("events-" + journal + snapshots));
      this.journal = journal;
      this.snapshots = snapshots;
      this.outcome = outcome;
    }

    @Override
    public String journalPluginId() {
      return journal;
    }

    @Override
    public String snapshotPluginId() {
      return snapshots;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, command) -> Effect().none();
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, event) -> event;
    }

    @Override
    public SignalHandler<String> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), state -> outcome.complete(RECOVERED))
          .onSignal(
              RecoveryFailed.class,
              (state, failed) -> outcome.complete(failed.getFailure().toString()))
          .build();
    }
  }

  private static final class State extends DurableStateBehavior<String, String> {
    private final String plugin;
    private final CompletableFuture<String> outcome;

    State(String plugin, CompletableFuture<String> outcome) {
      super(PersistenceId.ofUniqueId("state-" + plugin));
      this.plugin = plugin;
      this.outcome = outcome;
    }

    @Override
    public String durableStateStorePluginId() {
      return plugin;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<String, String>
        commandHandler() {
      return (state, command) -> Effect().none();
    }

    @Override
    public org.apache.pekko.persistence.typed.state.javadsl.SignalHandler<String> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(
              org.apache.pekko.persistence.typed.state.RecoveryCompleted.instance(),
              state -> outcome.complete(RECOVERED))
          .onSignal(
              org.apache.pekko.persistence.typed.state.RecoveryFailed.class,
              (state, failed) -> outcome.complete(failed.getFailure().toString()))
          .build();
    }
  }
}
