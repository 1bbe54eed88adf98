package io.troupe.bench.events;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.events.OldJournal.Booked;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;

/**
 * The program of the {@link MoveBenchmark}'s JVM, which has all nodes. A request is {@link #ALL} or
 * {@link #READ_BACK}, and the number of events that this must find.
 */
final class MoveMain implements ForkedJvm.Program {
  static final String ALL = "all";
  static final String READ_BACK = "read-back";

  private static final String SYSTEM = "move";
  private static final CopySource DATABASE =
      CopySource.empty().withJournal("jdbc-journal").withSnapshotStore("jdbc-snapshot-store");

  private final Nodes nodes;

  private MoveMain(Path directory, String url, int count) {
    ClusterSpec spec = new ClusterSpec(directory, FreePorts.take(count));
    String settings =
        """
        pekko.actor { provider = cluster, serialization-bindings { "%s" = jackson-json } }
        pekko.cluster.seed-nodes = %s
        pekko-persistence-jdbc.shared-databases.slick.db.url = "%s"
        troupe.data-dir = "%s"
        """
                .formatted(Booked.class.getName(), spec.addresses(SYSTEM), url, directory)
            + Store.POSTGRESQL.settings()
            + Store.TROUPE.settings();
    this.nodes = new Nodes(count, node -> Nodes.start(SYSTEM, spec.ports().get(node), settings));
    var admins = nodes.systems().stream().map(ShardingAdmin::get).toList();
    Waiting.until(
        "all nodes are ready",
        Duration.ofMinutes(2),
        () -> Optional.of(admins).filter(all -> all.stream().allMatch(MoveMain::isReady)));
  }

  private static boolean isReady(ShardingAdmin admin) {
    return admin.readiness().isYes();
  }

  /** Arguments: the URL of the database, the number of nodes. */
  public static void main(String[] arguments) {
    int count = Integer.parseInt(arguments[1]);
    System.exit(ForkedJvm.serve(directory -> new MoveMain(directory, arguments[0], count)) ? 0 : 1);
  }

  @Override
  public MeasuredRun answer(String request) {
    String[] words = request.split(" ", -1);
    long events = Long.parseLong(words[1]);
    return switch (words[0]) {
      case ALL -> copy(DATABASE, events);
      default -> readBack(events);
    };
  }

  private MeasuredRun copy(CopySource source, long events) {
    Steps steps = new Steps();
    ResourceUse before = ResourceUse.now();
    AdminResult<Copied> result =
        ShardingAdmin.get(nodes.system(0)).copyFrom(source, steps).toCompletableFuture().join();
    ResourceUse used = ResourceUse.now().minus(before);
    if (!(result instanceof AdminResult.Done<Copied> done)
        || done.value().events() != events
        || !done.value().refused().isEmpty()) {
      throw new IllegalStateException("the copy of " + events + " events ended with " + result);
    }
    return new MeasuredRun(
        Map.of(
            Figure.RATE,
            events * 1e9 / used.wallNanos(),
            Figure.OTHERS_PERCENT,
            100 * used.shareOfOthers()),
        steps.end());
  }

  /** Fails unless the tag has each event once, intact, and in the order of its entity. */
  private MeasuredRun readBack(long events) {
    ActorSystem<Void> system = nodes.system(0);
    Map<String, Long> last = new HashMap<>();
    PersistenceQuery.get(system)
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
        .currentEventsByTag(OldJournal.TAG, Offset.noOffset())
        .runForeach(event -> check(event, last.merge(event.persistenceId(), 1L, Long::sum)), system)
        .toCompletableFuture()
        .join();
    long found = last.values().stream().mapToLong(Long::longValue).sum();
    if (found != events) {
      throw new IllegalStateException("the tag has " + found + " events of " + events);
    }
    return new MeasuredRun(Map.of(Figure.VERIFIED, (double) found), "");
  }

  private static void check(EventEnvelope event, long number) {
    if (!(event.event() instanceof Booked booked)
        || booked.number() != number
        || event.sequenceNr() != number
        || !event.persistenceId().equals(OldJournal.persistenceId(booked.entity()))) {
      throw new IllegalStateException("expected event " + number + " of its entity: " + event);
    }
  }

  @Override
  public void close() {
    nodes.close();
  }

  /** Times each step of a copy, from its first report to that of the next. */
  private static final class Steps implements Consumer<Progress> {
    private final StringJoiner ended = new StringJoiner("; ");
    private String step = "starting";
    private long beganNanos = System.nanoTime();

    @Override
    public synchronized void accept(Progress progress) {
      if (!progress.step().equals(step)) {
        end();
        step = progress.step();
      }
    }

    /** Ends the present step, and returns the times of all. */
    synchronized String end() {
      long now = System.nanoTime();
      ended.add(String.format(Locale.ROOT, "%s %.1f", step, (now - beganNanos) / 1e9));
      beganNanos = now;
      return ended.toString();
    }
  }
}
