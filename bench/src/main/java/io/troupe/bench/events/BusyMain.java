package io.troupe.bench.events;

import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.HeapWatch;
import io.troupe.bench.driver.Leaders;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Share;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ring.Health;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** The program of one node of a {@link BusyCluster}. A request is a step, a work and a number. */
final class BusyMain implements ForkedJvm.Program {
  /** The requests. */
  enum Step {
    /** Is answered with 1 if the node is ready, and each shard has its preferred leader. */
    SETTLED,
    /** Is answered with 1 if the node reaches all others. */
    CONNECTED,
    /** Stores the node's share of all entities. */
    FILL,
    /** Asks for so many seconds. */
    WARM_UP,
    /** Asks at this rate until the next such request; is answered with the load before. */
    OFFER,
    /** Starts the entity type or the projection of a work. */
    DECLARE,
    /** Stores the timers or keys of a work for this time of day. */
    SCHEDULE,
    /** Begins the job of a work, on the first node. */
    BEGIN,
    /** Is answered with a number. The work has ended when the sum of all nodes is not above 0. */
    LEFT,
    /** Ends what would disturb the next work. */
    END,
    /** Is answered with the lags of the live projection. */
    LAGS,
    /** Is answered with the text of the readiness and the health. */
    PROBLEMS,
    HEAP,
    /** Ends the ActorSystem in order. */
    STOP
  }

  private final BusyNode node;
  private final Path directory;
  private final Application own;
  private final ShardingAdmin admin;
  private final HeapWatch heap = new HeapWatch();
  private final BusyCallers callers;
  private final PastJobs past;
  private final SliceProjection replay;
  private final SliceProjection live;
  private final Alarms timers;
  private final Alarms failing;
  private final Alarms remembered;
  private final ExpiringKeys keys;
  private CompletableFuture<?> job = CompletableFuture.completedFuture("none");

  /** The events that the live projection must handle before it is live. */
  private long liveBacklog;

  private BusyMain(BusyNode node, int port, String settings, Path directory) {
    this.node = node;
    this.directory = directory;
    String copies =
        "%s = ${troupe.persistence.leveldb.journal} { fsync = off, dir = \"%s\" }"
            .formatted(PastJobs.OTHER_JOURNAL, directory.resolve("copy"));
    this.own = new Application(Store.TROUPE, node.number(), port, settings + copies);
    ActorSystem<?> system = own.system(0);
    if (!system.settings().config().getBoolean("troupe.persistence.leveldb.journal.fsync")) {
      throw new IllegalStateException("this benchmark needs fsync on");
    }
    this.admin = ShardingAdmin.get(system);
    this.past = new PastJobs(own, node.entities());
    this.replay = new SliceProjection(system, PastJobs.TYPE.name());
    this.live = new SliceProjection(system, Account.TYPE.name());
    this.timers = new Alarms(system, "Timed");
    this.failing = new Alarms(system, "Failing");
    this.remembered = new Alarms(system, "Remembered");
    this.keys = new ExpiringKeys(system);
    this.callers = new BusyCallers(own, node, remembered);
  }

  /** Arguments: settings, port, and the components of a {@link BusyNode}. */
  public static void main(String[] arguments) {
    int[] numbers = Stream.of(arguments).skip(1).mapToInt(Integer::parseInt).toArray();
    BusyNode node = new BusyNode(numbers[1], numbers[2], numbers[3], numbers[4]);
    System.exit(
        ForkedJvm.serve(directory -> new BusyMain(node, numbers[0], arguments[0], directory))
            ? 0
            : 1);
  }

  @Override
  public MeasuredRun answer(String request) throws IOException {
    String[] words = request.split(" ", -1);
    Work work = Work.valueOf(words[1]);
    double number = Double.parseDouble(words[2]);
    MeasuredRun answer = count(0);
    switch (Step.valueOf(words[0])) {
      case SETTLED -> answer = count(isFilled() && areLeadersSpread() ? 1 : 0);
      case CONNECTED ->
          answer = count(admin.health().filter(it -> it.away().isEmpty()).isPresent() ? 1 : 0);
      case FILL -> fill();
      case WARM_UP -> answer = Share.of(callers.warmUp(number));
      case OFFER -> answer = Share.of(callers.offer(work, number));
      case DECLARE -> declare(work);
      case SCHEDULE -> schedule(work, (long) number);
      case BEGIN -> job = begin(work).toCompletableFuture();
      case LEFT -> answer = count(left(work));
      case END -> end(work);
      case LAGS -> answer = live.takeLags();
      case PROBLEMS ->
          answer =
              new MeasuredRun(
                  Map.of(),
                  admin.readiness() + " " + admin.health().map(Health::problems).orElse(List.of()));
      case HEAP -> answer = heap.take();
      case STOP -> own.close();
    }
    return answer;
  }

  private static MeasuredRun count(long count) {
    return new MeasuredRun(Map.of(), String.valueOf(count));
  }

  private boolean isFilled() {
    return admin.readiness().isYes()
        && Waiting.get(admin.status()).replicas().stream()
            .allMatch(replica ->
                !replica.lacksState() && replica.members().stage() == Members.Stage.SETTLED);
  }

  private boolean areLeadersSpread() {
    return Leaders.areSpread(Waiting.get(admin.status()));
  }

  private void fill() {
    past.startType(/* hasView= */ false);
    remembered.startRemembered();
    callers.fill();
    past.fill(node.share(node.entities()));
    remembered.fill(node.share(node.entities()));
  }

  private void declare(Work work) {
    switch (work) {
      case REPLAY -> replay.start();
      case LIVE -> {
        liveBacklog = node.isFirst() ? Waiting.get(past.countEvents(Account.TYPE.name())) : 0;
        live.start();
      }
      case VIEW, SEARCH, TABLES, ERASURE -> past.startType(/* hasView= */ work == Work.VIEW);
      case TIMERS -> timers.startWithTimers(/* isFailing= */ false);
      case FAILING -> failing.startWithTimers(/* isFailing= */ true);
      case EXPIRY -> keys.startType();
      case REMEMBERED -> remembered.startRemembered();
      case NONE, QUERY, BACKUP, EXPORT, COPY, REFILL, KILL -> {}
    }
  }

  private void schedule(Work work, long millis) throws IOException {
    if (work != Work.EXPIRY) {
      (work == Work.FAILING ? failing : timers).schedule(node.share(node.timers()), millis);
    } else if (node.isFirst()) {
      Path file = directory.resolve("keys.jsonl");
      ExpiringKeys.write(file, node.entities(), millis);
      Waiting.get(PastJobs.done(admin.importFrom(file, progress -> {})));
      if (keys.haveExpired()) {
        throw new IllegalStateException("the imported keys do not count");
      }
    }
  }

  private CompletionStage<?> begin(Work work) throws IOException {
    return switch (work) {
      case QUERY -> past.query();
      case VIEW -> past.awaitView();
      case SEARCH -> past.search();
      case BACKUP -> past.backup(Files.createDirectory(directory.resolve("backup")));
      case EXPORT -> past.export(directory.resolve("export.jsonl"));
      case TABLES -> past.tables(directory.resolve("tables"));
      case COPY -> past.copy();
      case ERASURE -> past.eraseOne();
      case REFILL -> PastJobs.done(admin.replace(new NodeId(BusyNode.idOf(node.nodes() - 1))));
      case NONE, REPLAY, LIVE, TIMERS, FAILING, EXPIRY, REMEMBERED, KILL -> job;
    };
  }

  /** The first node counts all that there is to do, and each node takes off what it has done. */
  private long left(Work work) {
    long all = node.isFirst() ? 1 : 0;
    return switch (work) {
      case REPLAY -> all * node.entities() * Past.EVENTS_EACH - replay.handled();
      case LIVE -> liveBacklog - live.handled();
      case TIMERS -> all * node.timers() - timers.rung();
      case FAILING -> all * node.timers() - failing.rung();
      case REMEMBERED, KILL -> all * node.entities() - remembered.running();
      case EXPIRY -> node.isFirst() && !keys.haveExpired() ? 1 : 0;
      case REFILL -> isJobDone() && isFilled() ? 0 : 1;
      case NONE, QUERY, VIEW, SEARCH, BACKUP, EXPORT, TABLES, COPY, ERASURE -> isJobDone() ? 0 : 1;
    };
  }

  /** Throws if the job has failed. */
  private boolean isJobDone() {
    return job.thenApply(result -> true).getNow(false);
  }

  private void end(Work work) {
    if (work == Work.FAILING) {
      failing.stopFailing();
    } else if (node.isFirst() && (work == Work.REPLAY || work == Work.LIVE)) {
      (work == Work.LIVE ? live : replay).pause();
    }
  }
}
