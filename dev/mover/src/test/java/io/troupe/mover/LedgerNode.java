package io.troupe.mover;

import io.troupe.mover.Ledgers.Action;
import io.troupe.mover.Ledgers.Command;
import io.troupe.mover.Ledgers.Kind;
import io.troupe.mover.Ledgers.Ledger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.stream.javadsl.Sink;

/** Runs {@link Ledgers} on the default plugins of an ActorSystem. Each command recovers anew. */
record LedgerNode(ActorTestKit kit, String readJournal) implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  ActorSystem<Void> system() {
    return kit.system();
  }

  Ledger recover(String id) {
    return run(id, Action.GET, 0);
  }

  /** Returns the last sequence number or revision. */
  long add(String id, long... amounts) {
    long number = 0;
    for (long amount : amounts) {
      number = run(id, Action.ADD, amount).number();
    }
    return number;
  }

  Ledger run(String id, Action action) {
    return run(id, action, 0);
  }

  Ledger run(String id, Action action, long amount) {
    TestProbe<Ledger> probe = kit.createTestProbe();
    ActorRef<Command> actor =
        kit.spawn(Kind.of(id).isClassic() ? parentOfClassic(id) : Ledgers.typed(id, action));
    actor.tell(new Command(action, amount, probe.getRef()));
    Ledger ledger = probe.receiveMessage(TIMEOUT);
    if (Kind.of(id) == Kind.RETAINED) {
      // This is stashed until a snapshot that is due has been saved.
      actor.tell(new Command(Action.GET, 0, probe.getRef()));
      probe.receiveMessage(TIMEOUT);
    }
    kit.stop(actor, TIMEOUT);
    probe.stop();
    return ledger;
  }

  private static Behavior<Command> parentOfClassic(String id) {
    return Behaviors.setup(context -> {
      ActorRef<Command> child = Adapter.toTyped(Adapter.actorOf(context, Ledgers.classic(id)));
      return Behaviors.receiveMessage(command -> {
        child.tell(command);
        return Behaviors.same();
      });
    });
  }

  @SuppressWarnings({"unchecked", "deprecation"})
  void deleteState(String id) {
    String plugin = system().settings().config().getString("pekko.persistence.state.plugin");
    DurableStateUpdateStore<String> store =
        DurableStateStoreRegistry.get(system())
            .getDurableStateStoreFor(DurableStateUpdateStore.class, plugin);
    // The JDBC plugin refuses the next revision, which Pekko gives to a deletion.
    await(
        plugin.startsWith("jdbc")
            ? store.deleteObject(id)
            : store.deleteObject(id, recover(id).number() + 1));
  }

  List<EventEnvelope> currentEvents(String tag, Offset after) {
    return await(
        PersistenceQuery.get(system())
            .getReadJournalFor(CurrentEventsByTagQuery.class, readJournal)
            .currentEventsByTag(tag, after)
            .runWith(Sink.seq(), system()));
  }

  /** Returns the first events of a live query. */
  List<EventEnvelope> liveEvents(String tag, Offset after, int count) {
    return await(
        PersistenceQuery.get(system())
            .getReadJournalFor(EventsByTagQuery.class, readJournal)
            .eventsByTag(tag, after)
            .take(count)
            .runWith(Sink.seq(), system()));
  }

  @Override
  public void close() {
    ActorTestKit.shutdown(system(), TIMEOUT);
  }
}
