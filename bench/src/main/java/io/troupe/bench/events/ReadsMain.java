package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.ForkedNodes;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Nodes;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.javadsl.Source;

/** One node of a {@link ReadContest}. A request is a {@link Step}. */
final class ReadsMain implements ForkedJvm.Program {
  /** The requests. Each read fails unless it has met all that is stored. */
  enum Step {
    FILL,
    /** Starts a new ActorSystem, with empty caches, and is answered when no merge is due. */
    RESTART,
    SLICES,
    TAGS,
    /** Builds a new view; once for each ActorSystem. */
    VIEW
  }

  private static final int WRITERS = 128;
  private static final int LAST_SLICE = 1023;
  private static final Duration MAX_WAIT = Duration.ofHours(1);

  private final History.Shape shape;
  private final int port;
  private final String settings;
  private Nodes node;

  private ReadsMain(Path directory, int port, History.Shape shape) {
    this.shape = shape;
    this.port = port;
    this.settings =
        Application.settings(
                new Deployment(Store.TROUPE, 1, 0),
                new ClusterSpec(directory, List.of(port)),
                Optional.empty())
            + ForkedNodes.SETTINGS;
    this.node = start();
  }

  /** Arguments: the store's directory, the port, and the components of a {@link History.Shape}. */
  public static void main(String[] arguments) {
    Path store = Path.of(arguments[0]);
    int port = Integer.parseInt(arguments[1]);
    History.Shape shape =
        new History.Shape(Integer.parseInt(arguments[2]), Integer.parseInt(arguments[3]));
    System.exit(ForkedJvm.serve(directory -> new ReadsMain(store, port, shape)) ? 0 : 1);
  }

  private Nodes start() {
    Nodes started = new Nodes(1, index -> Nodes.start(Application.SYSTEM, port, settings));
    ActorSystem<?> system = started.system(0);
    Waiting.until(
        "the node is ready and has no merge to do",
        MAX_WAIT,
        () ->
            Optional.of(system)
                .filter(it -> ShardingAdmin.get(it).readiness().isYes())
                .filter(it -> StoreNode.get(it).compactionDebtBytes() == 0));
    return started;
  }

  @Override
  public MeasuredRun answer(String request) {
    ActorSystem<?> system = node.system(0);
    ReplicatedReadJournal journal =
        PersistenceQuery.get(system)
            .getReadJournalFor(ReplicatedReadJournal.class, Store.TROUPE.readJournal());
    switch (Step.valueOf(request)) {
      case FILL -> fill(new History(system));
      case RESTART -> {
        node.close();
        node = start();
      }
      case SLICES ->
          replay(
              List.of(
                  journal.currentEventsBySlices(
                      Account.TYPE.name(), 0, LAST_SLICE, Offset.noOffset())));
      case TAGS ->
          replay(
              Account.allTags().stream()
                  .map(tag -> journal.currentEventsByTag(tag, Offset.noOffset()))
                  .toList());
      case VIEW -> buildView(system);
    }
    return new MeasuredRun(Map.of(), "");
  }

  private void fill(History history) {
    for (int stored = 0; stored < History.Shape.EVENTS_EACH; stored += shape.eventsInWrite()) {
      int after = stored;
      AtomicInteger next = new AtomicInteger();
      ClosedLoop.Done done =
          ClosedLoop.run(
              WRITERS,
              () -> next.get() < shape.entities(),
              (caller, number) -> {
                int entity = next.getAndIncrement();
                return entity < shape.entities()
                    ? history.add(entity, after, shape.eventsInWrite(), History.Shape.TEXT_LENGTH)
                    : CompletableFuture.completedStage(true);
              });
      require(0, done.failures(), "failed writes");
    }
  }

  /** Runs queries side by side. */
  private void replay(List<? extends Source<?, ?>> queries) {
    List<CompletionStage<Long>> counts =
        queries.stream()
            .map(query -> query.runFold(0L, (sum, event) -> sum + 1, node.system(0)))
            .toList();
    long found = counts.stream().mapToLong(it -> it.toCompletableFuture().join()).sum();
    require(shape.events(), found, "events");
  }

  private void buildView(ActorSystem<?> system) {
    View<Long> view = View.of("by-text-" + System.currentTimeMillis(), Long.class);
    ReplicatedSharding.get(system)
        .init(
            Entity.of(
                Account.TYPE,
                it ->
                    new Account(PersistenceId.of(Account.TYPE.name(), it.getEntityId()), 0, false)),
            DurableEffects.ofEvents(Account.TYPE, Account.Posted.class, Account.State.class)
                .view(
                    view,
                    (state, rows) ->
                        rows.put(ViewKey.of(state.lastText().hashCode()), state.count())));
    Views views = Views.get(system);
    long rows =
        views
            .whenReady(view, progress -> {})
            .thenCompose(ready -> views.count(view.all()))
            .toCompletableFuture()
            .join();
    require(shape.entities(), rows, "rows");
  }

  private static void require(long expected, long found, String what) {
    if (found != expected) {
      throw new IllegalStateException("%d %s instead of %d".formatted(found, what, expected));
    }
  }

  @Override
  public void close() {
    node.close();
  }
}
